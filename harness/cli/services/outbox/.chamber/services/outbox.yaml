about: Sets in Redis, with an outbox on disk for the time that Redis is away.
run: [/usr/bin/python3, outbox.py]
port: 8000
ready: /health
needs: [redis]
settings: {mistake: none}
environment: {REDIS_URL: "${redis.url}", MISTAKE: "${mistake}"}
workloads:
  api:
    model: set
    add: {post: "/sets/${key}/${value}"}
    read: {get: "/sets/${key}", value: body}
