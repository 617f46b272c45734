"""Writes the tables of harness/docs/tables from the JSON Schemas, the built-in matrices and the files of `chamber init`.

  python3 ci/word_tables.py     puts each table where a page has its marks,
                                <!-- begin: ci/word_tables.py NAME --> and <!-- end -->

The house rules hold each page to what this gives."""

import json
import pathlib
import re
import typing

Schema = dict[str, typing.Any]

ROOT = pathlib.Path(__file__).resolve().parent.parent
SCHEMAS = ROOT / "harness/schemas"
MARKED = re.compile(r"(<!-- begin: ci/word_tables\.py ([\w-]+) -->\n)(.*?)(<!-- end -->\n)", re.DOTALL)
# What every entry of a list has: said once, in a table of its own.
OF_ANY_LOAD = ("workload", "as", "rate", "up_to", "steps", "clients", "timeout")
OF_ANY_FAULT = ("at", "do", "target", "for", "as", "when", "until")
# These belong to `when`. An action without that key may have a parameter of the same name.
OF_WHEN = ("within", "after")
OF_ANY_COMPONENT = ("nodes", "tolerates", "engine", "version")
NOT_BUILT_IN_MATRICES = ("environments", "side-by-side")


class Language:
    """What the schema says, by name."""

    def __init__(self, schema: Schema) -> None:
        self.schema = schema
        self.loads = self.entries("load", "workload")
        self.faults = self.entries("faults", "do")
        # The first key of a check is its name, and says what it judges.
        self.checks = {next(iter(entry["properties"])): entry for entry in schema["properties"]["checks"]["items"]["oneOf"]}
        stack = next(form for form in schema["properties"]["stack"]["anyOf"] if form.get("type") == "object")["properties"]
        self.components = {
            name: next(form for form in entry["anyOf"] if form.get("type") == "object")
            for name, entry in stack.items() if name not in ("profile", "versions", "tuning", "kubernetes", "own_files")}

    def entries(self, key: str, named_by: str) -> dict[str, Schema]:
        return {entry["properties"][named_by]["const"]: entry for entry in self.schema["properties"][key]["items"]["oneOf"]}

    def choices(self, of: Schema) -> list[Schema]:
        """The names that may stand there, each with what it means."""
        if "$ref" in of:
            return self.choices(self.schema["$defs"][of["$ref"].rsplit("/", 1)[1]])
        found = [choice for choice in of.get("oneOf", []) if "const" in choice]
        for part in of.get("anyOf", []):
            found += self.choices(part)
        return found


def table(heads: list[str], rows: typing.Iterable[typing.Iterable[str]]) -> str:
    lines = ["| " + " | ".join(cell.replace("|", "\\|") for cell in row) + " |\n" for row in [heads, *rows]]
    return lines[0] + "|---" * len(heads) + "|\n" + "".join(lines[1:])


def default_of(schema: Schema) -> str | None:
    if "default" not in schema:
        return None
    value = schema["default"]
    return value if isinstance(value, str) else json.dumps(value).replace('"', "")


def parameters(entry: Schema, common: typing.Collection[str]) -> dict[str, Schema]:
    if "when" in common and "when" in entry["properties"]:
        common = (*common, *OF_WHEN)
    return {name: schema for name, schema in entry["properties"].items() if name not in common}


def words(head: str, entries: dict[str, Schema], common: typing.Collection[str]) -> str:
    """A line for each: what it does, and its parameters as they stand when nobody writes them."""
    rows = []
    for name, entry in entries.items():
        own = []
        for key, schema in parameters(entry, (*common, name)).items():
            default = default_of(schema)
            own.append(f"**`{key}`**" if key in entry["required"] else f"`{key}`" if default is None else f"`{key}: {default}`")
        rows.append([f"`{name}`", entry["description"], ", ".join(own)])
    return table([head, "Description", "Parameters"], rows)


def meaning(language: Language, key: str, schema: Schema) -> str:
    """With its choices, but for those that have a table of their own: targets, budgets and what is broken on purpose."""
    known = [] if key in ("to", "on", "broken") else language.choices(schema)
    choices = [choice for choice in known if "." not in str(choice["const"])]
    return " ".join([schema["description"], *(f"`{choice['const']}`: {choice['description']}" for choice in choices)])


def meanings(language: Language, entries: dict[str, Schema], common: typing.Collection[str]) -> str:
    """A line for each parameter; words that have the same one share it."""
    of: dict[tuple[str, str], list[str]] = {}
    for name, entry in entries.items():
        for key, schema in parameters(entry, (*common, name)).items():
            of.setdefault((key, meaning(language, key, schema)), []).append(f"`{name}`")
    return table(["Parameter", "Applies to", "Meaning"],
                 ([f"`{key}`", ", ".join(names), text] for (key, text), names in of.items()))


def keys(properties: dict[str, Schema], names: typing.Collection[str]) -> str:
    chosen = {name: schema for name, schema in properties.items() if name in names}
    return table(["Key", "Meaning", "Default"],
                 ([f"`{name}`", schema["description"], f"`{default_of(schema)}`" if "default" in schema else ""]
                  for name, schema in chosen.items()))


def upstream_settings(component: str) -> dict[str, str]:
    """The values of `tuning: upstream`, which a user's scenario gets. The schema's defaults are those of `fast`."""
    file = ROOT / "fixtures/components" / component / "defaults.yaml"
    return dict(re.findall(r"sets: \{(\w+): (\w+)\}", file.read_text())) if file.exists() else {}


def settings(language: Language) -> str:
    """Those of components, with what they are when nobody writes them; components that have the same one share a line."""
    of: dict[tuple[str, str], list[str]] = {}
    for name, entry in language.components.items():
        for key, schema in parameters(entry, OF_ANY_COMPONENT).items():
            default = upstream_settings(name).get(key, default_of(schema))
            setting = f"`{key}`" if default is None else f"`{key}: {default}`"
            of.setdefault((setting, meaning(language, key, schema)), []).append(f"`{name}`")
    return table(["Setting", "Applies to", "Meaning"], ([key, ", ".join(names), text] for (key, text), names in of.items()))


def judges(language: Language) -> str:
    """Of each check that needs to know how a workload's operations fit together, the workloads that it knows."""
    rows = []
    for name, entry in language.checks.items():
        subjects = [choice["const"] for choice in language.choices(entry["properties"][name])]
        if subjects and set(subjects) < set(language.loads):
            rows.append([f"`{name}`", ", ".join(f"`{subject}`" for subject in subjects)])
    return table(["Check", "Workloads"], rows)


def named(head: str, choices: list[Schema]) -> str:
    """Words that mean the same of several components share a line."""
    of: dict[str, list[str]] = {}
    for choice in choices:
        of.setdefault(choice["description"], []).append(f"`{choice['const']}`")
    return table([head, "Meaning"], ([shortened(names), text] for text, names in of.items()))


def shortened(names: list[str]) -> str:
    """A target that every component has is written once."""
    ends = {name.partition(".")[2] for name in names}
    return f"`COMPONENT.{ends.pop()}" if ends in ({"one`"}, {"all`"}) and len(names) > 1 else ", ".join(names)


def tables(schema: Schema) -> dict[str, str]:
    language = Language(schema)
    actions = {name: entry for name, entry in language.faults.items() if "." in name}
    of_any_node = {name: entry for name, entry in language.faults.items() if name not in actions}
    budgets = [one for one in language.choices(language.checks["outage"]["properties"]["at_most"]) if "." in one["const"]]
    return {
        "workloads": words("Workload", language.loads, OF_ANY_LOAD),
        "faults": words("Fault", of_any_node, OF_ANY_FAULT),
        "actions": words("Action", actions, OF_ANY_FAULT),
        "checks": words("Check", language.checks, ()),
        "scenario-keys": keys(schema["properties"], [name for name in schema["properties"] if name != "timeouts"]),
        "timeout-keys": keys(schema["properties"]["timeouts"]["properties"], schema["properties"]["timeouts"]["properties"]),
        "load-keys": keys(language.loads["vault.register"]["properties"], OF_ANY_LOAD[1:]),
        "components": table(["Component", "Description"],
                            ([f"`{name}`", entry["description"]] for name, entry in language.components.items())),
        "component-keys": keys(language.components["vault"]["properties"], OF_ANY_COMPONENT),
        "settings": settings(language),
        "workload-parameters": meanings(language, language.loads, OF_ANY_LOAD),
        "fault-parameters": meanings(language, of_any_node, OF_ANY_FAULT),
        "action-parameters": meanings(language, actions, OF_ANY_FAULT),
        "check-parameters": meanings(language, language.checks, ()),
        "judges": judges(language),
        "targets": named("Target", language.choices(schema["$defs"]["target"])),
        "events": named("Event", language.choices(schema["$defs"]["event_name"])),
        "budgets": named("Budget", budgets),
    }


def nested_keys(schema: Schema, path: str = "") -> typing.Iterator[tuple[str, Schema, bool]]:
    """Every described key below a map or list: its path, its schema, and whether it is required."""
    for name, entry in schema.get("properties", {}).items():
        key = f"{path}.{name}" if path else name
        if "description" in entry:
            yield key, entry, name in schema.get("required", [])
        yield from nested_keys(entry, key)
    for form in (*schema.get("anyOf", []), *schema.get("oneOf", [])):
        yield from nested_keys(form, path)
    for part, step in (("items", "[]"), ("additionalProperties", ".NAME")):
        if isinstance(schema.get(part), dict):
            yield from nested_keys(schema[part], path + step)


def file_keys(schema: Schema, without: typing.Collection[str] = ()) -> str:
    """The keys of a file, except those below `without`. Keys that differ only in their first part share a row."""
    of: dict[tuple[str, str, str], list[str]] = {}
    for key, entry, required in nested_keys(schema):
        if key.startswith(tuple(f"{parent}[]" for parent in without)):
            continue
        choices = [f"`{choice['const']}`: {choice['description']}" for choice in entry.get("oneOf", []) if "const" in choice]
        has_default = entry.get("default") not in (None, "", []) and not isinstance(entry["default"], dict)
        default = "required" if required else f"`{default_of(entry)}`" if has_default else ""
        of.setdefault((key.partition(".")[2], " ".join([entry["description"], *choices]), default), []).append(f"`{key}`")
    return table(["Key", "Meaning", "Default"], ([", ".join(names), text, default] for (_, text, default), names in of.items()))


def forms(head: str, entries: dict[str, Schema], named_by: str | None = None) -> str:
    """The forms of a list's entries, each with its keys, and then the meaning of those keys."""
    rows = []
    of: dict[tuple[str, str], list[str]] = {}
    for name, entry in entries.items():
        own = [(key, schema, required) for key, schema, required in nested_keys(entry) if key != (named_by or name)]
        rows.append([f"`{name}`", entry["properties"][named_by or name]["description"],
                     ", ".join(f"**`{key}`**" if required else f"`{key}`" for key, _, required in own)])
        for key, schema, _ in own:
            of.setdefault((key, schema["description"]), []).append(f"`{name}`")
    return table([head, "Meaning", "Keys"], rows) + "\n" + table(
        ["Key", "Applies to", "Meaning"],
        ([f"`{key}`", "all" if len(names) == len(entries) else ", ".join(names), text] for (key, text), names in of.items()))


def alternatives(entries: Schema) -> list[Schema]:
    found: list[Schema] = entries["items"].get("oneOf") or entries["items"]["anyOf"]
    return found


def read_schema(name: str) -> Schema:
    schema: Schema = json.loads((SCHEMAS / f"{name}.json").read_text(encoding="utf-8"))
    return schema


def file_tables() -> dict[str, str]:
    gate, platform, service = read_schema("gate"), read_schema("platform"), read_schema("service")
    rules = {entry["properties"]["rule"]["const"]: entry for entry in alternatives(gate["properties"]["rules"])}
    sources = {entry["required"][0]: entry for entry in alternatives(platform["properties"]["source"])}
    return {
        "matrix-keys": file_keys(read_schema("matrix")),
        "environment-keys": file_keys(read_schema("environments")),
        "gate-keys": file_keys(gate, without=["rules"]),
        "gate-rules": forms("Rule", rules, named_by="rule"),
        "platform-keys": file_keys(platform, without=["source"]),
        "platform-sources": forms("Source", sources),
        "attach-keys": file_keys(read_schema("attach")),
        "service-keys": file_keys(service),
        "request-keys": file_keys(service["$defs"]["request"]),
    }


def matrix_tables() -> dict[str, str]:
    abouts = {path.stem: re.findall(r"^about: (.+)$", path.read_text(encoding="utf-8"), re.MULTILINE)
              for path in sorted((ROOT / "matrix").glob("*.yaml")) if path.stem not in NOT_BUILT_IN_MATRICES}
    nightly = (ROOT / "ci/init/matrix/nightly.yaml").read_text(encoding="utf-8")
    excluded = re.findall(r'^  - \{scenario: (\S+), because: "?(.+?)"?\}$', nightly, re.MULTILINE)
    return {
        "matrices": table(["Matrix", "Contents"], ([f"`{name}`", about] for name, (about,) in abouts.items())),
        "init-exclusions": table(["Scenarios", "Reason"], ([f"`{pattern}`", reason] for pattern, reason in excluded)),
    }


def with_tables(page: str, known: dict[str, str]) -> str:
    """The page as it should be; KeyError for a table that there is none of."""
    return MARKED.sub(lambda found: found[1] + known[found[2]] + found[4], page)


def known_tables() -> dict[str, str]:
    return tables(read_schema("scenario")) | file_tables() | matrix_tables()


def main() -> None:
    known = known_tables()
    for page in sorted(ROOT.rglob("*.md")):
        text = page.read_text(encoding="utf-8")
        right = with_tables(text, known)
        if right != text:
            page.write_text(right, encoding="utf-8")
            print(f"{page.relative_to(ROOT)}: written")


if __name__ == "__main__":
    main()
