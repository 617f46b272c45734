-- The owner's data. The tables have the names that chamber's workloads use in a cell.
CREATE ROLE shop LOGIN PASSWORD 'test-only-shop' CONNECTION LIMIT 20;
ALTER ROLE shop SET statement_timeout = '30s';
CREATE DATABASE app;
\connect app
CREATE TABLE gate (id int PRIMARY KEY, at timestamptz);
CREATE TABLE postgres_append (id bigserial PRIMARY KEY, key bigint NOT NULL, value bigint NOT NULL);
CREATE TABLE postgres_bank (id bigint PRIMARY KEY, balance bigint NOT NULL);
CREATE TABLE postgres_list_append (key bigint PRIMARY KEY, value bigint[] NOT NULL);
CREATE TABLE postgres_rw_register (key bigint PRIMARY KEY, value bigint NOT NULL);
CREATE TABLE postgres_replica_reads (key bigint PRIMARY KEY, value bigint NOT NULL);
INSERT INTO gate VALUES (1, '2020-01-01 00:00Z');
INSERT INTO postgres_append (key, value) SELECT n % 3, n FROM generate_series(1, 10) n;
INSERT INTO postgres_bank SELECT n, 1000 + n FROM generate_series(1, 10) n;
INSERT INTO postgres_list_append SELECT n, ARRAY[n, n + 1] FROM generate_series(1, 10) n;
INSERT INTO postgres_rw_register SELECT n, 7 * n FROM generate_series(1, 10) n;
INSERT INTO postgres_replica_reads SELECT n, 9 * n FROM generate_series(1, 10) n;
GRANT SELECT, INSERT, UPDATE ON ALL TABLES IN SCHEMA public TO shop;
