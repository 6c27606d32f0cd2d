"""Replaces the generated section of a Markdown page."""

from pathlib import Path


def replace_section(page: Path, generator: str, text: str) -> None:
    begin, end = f"<!-- {generator}: begin -->\n", f"<!-- {generator}: end -->\n"
    before, _, rest = page.read_text().partition(begin)
    _, marker, after = rest.partition(end)
    if not marker:
        message = f"{page} has no markers for the generated section"
        raise ValueError(message)
    page.write_text(f"{before}{begin}\n{text.strip()}\n\n{end}{after}")
