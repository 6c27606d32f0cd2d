"""Writes the OpenAPI document, the reference and the client's types. Run it in the repository's root."""

import argparse
import sys
from collections.abc import Iterator
from pathlib import Path
from subprocess import CalledProcessError

import openapi
import typescript
from commands import commands_page
from metrics import metrics_page
from reference import Reference
from sources import SourceError, Sources

SOURCES = Path("Sources/APIDocument")
CLIENT = Path("Sources/Page/client")
REFERENCE = Path("docs/reference")


def outputs(program: str) -> Iterator[tuple[Path, str | None]]:
    """Each file with its text, or None if it is obsolete. Lazy, because the declarations need the new api.d.ts."""
    sources = Sources(SOURCES)
    api = openapi.document(sources)
    yield SOURCES / "openapi.json", openapi.render(api) + "\n"
    pages = Reference(sources, api, REFERENCE).pages()
    pages["metrics.md"] = metrics_page(SOURCES / "metrics.yaml", Path("cluster/prometheus/alerts.yml"))
    pages["commands.md"] = commands_page(program)
    yield from in_folder(REFERENCE, pages)
    yield CLIENT / "api.d.ts", typescript.api_types(api)
    yield from in_folder(CLIENT / "types", typescript.declarations(CLIENT))


def in_folder(folder: Path, texts: dict[str, str]) -> list[tuple[Path, str | None]]:
    existing = {file.name for file in folder.glob("[!.]*.*") if openapi.NOTICE in file.read_text()}
    return [(folder / name, texts.get(name)) for name in sorted(existing | texts.keys())]


def main(check_only: bool, program: str) -> None:
    for file, text in outputs(program):
        if file.exists() and file.read_text() == text:
            continue
        if check_only:
            sys.exit(f"{file} is out of date: run `make api`")
        if text is None:
            file.unlink()
        else:
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(text)
    print("the generated files are up to date")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--check", action="store_true", help="write nothing, and fail if a file is out of date")
    parser.add_argument("--program", required=True, help="the built stonepot, for the page of commands")
    arguments = parser.parse_args()
    try:
        main(arguments.check, arguments.program)
    except (SourceError, CalledProcessError) as error:
        sys.exit(str(error))
