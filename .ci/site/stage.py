"""Collects the site's sources: the README, all that it links to, and the libraries' Javadoc.

Usage, in the repository's top folder: stage.py FOLDER LIBRARY...
"""

import json
import os
import re
import shutil
import sys
from pathlib import Path

# Code comes first, so that what looks like a link in it is skipped.
CODE_OR_LINK = re.compile(r"(?s)```.*?```|`[^`\n]*`|\]\((?!\w+:)([^)#\s]+)")
NUMBERED_ITEM = re.compile(r"(?m)^\d\. .*\n(?:\n*   .*\n)+")
INDEX = Path("docs/README.md")


def title(page):
    return re.search(r"(?m)^# (.*)", page.read_text("utf-8"))[1]


def staged_path(source):
    """Folders and source files become pages, as on GitHub. The generator skips hidden folders."""
    path = Path(str(source).lstrip("."))
    if source.is_dir():
        return path / "README.md"
    return path if source.suffix in (".md", ".png") else Path(f"{path}.md")


def markdown(source):
    if source.is_dir():
        files = sorted(each for each in source.iterdir() if each.is_file())
        links = (f"* [{title(each) if each.suffix == '.md' else each.name}]({each.name})\n" for each in files)
        return f"# {source.name.capitalize()}\n\n" + "".join(links)
    text = source.read_text("utf-8")
    if source.suffix != ".md":
        return f"# {source.name}\n\n```{source.suffix[1:]}\n{text}\n```\n"
    # Python-Markdown needs four spaces below an item, where GitHub needs three.
    return NUMBERED_ITEM.sub(lambda item: item[0].replace("\n   ", "\n    ") + "\n", text)


def stage(source, pages):
    """Writes one file, and returns those that it links to."""
    staged = staged_path(source)
    (pages / staged).parent.mkdir(parents=True, exist_ok=True)
    if source.suffix == ".png":
        shutil.copy(source, pages / staged)
        return []
    targets = []

    def follow(match):
        if not match[1]:  # Only GitHub needs a pipe in a table's code to be escaped.
            return match[0] if "\n" in match[0] else match[0].replace("\\|", "|")
        target = Path(os.path.normpath((source if source.is_dir() else source.parent) / match[1]))
        if not target.exists():
            sys.exit(f"{source}: the link to {match[1]} is dead; correct or remove it")
        targets.append(target / "README.md" if (target / "README.md").exists() else target)
        return "](" + os.path.relpath(staged_path(target), staged.parent)

    is_manual = source.parts[0] in ("README.md", "docs") and "dev" not in source.parts
    header = "" if is_manual else "---\nsearch:\n  exclude: true\n---\n"
    (pages / staged).write_text(header + CODE_OR_LINK.sub(follow, markdown(source)), "utf-8")
    return targets


def navigation():
    """Has a section for each heading of the manual's index."""
    yield {"Home": "README.md"}
    yield {"Contents": str(INDEX)}
    for section in INDEX.read_text("utf-8").split("\n## ")[1:]:
        entries = []
        for text, link in re.findall(r"\[([^]]+)\]\(([^)#]+)\)", section):
            page = str(staged_path(Path(os.path.normpath(INDEX.parent / link))))
            # A family's reference has the same title as its guide.
            entries.append({text.strip("`"): page} if text.startswith("`") else page)
        yield {section.split("\n")[0]: entries}


def main(folder, libraries):
    pages = folder / "pages"
    pending = [Path("README.md")]
    while pending:
        source = pending.pop()
        if not (pages / staged_path(source)).exists():
            pending += stage(source, pages)
    for name in libraries:
        javadoc = Path("libraries", name, "target/reports/apidocs")
        shutil.copytree(javadoc, pages / "javadoc" / name)
    for licence in (pages / "javadoc").rglob("*.md"):
        licence.rename(licence.with_suffix(".txt"))  # not a page of the manual
    apis = [{f"meshspan-{name}": f"javadoc/{name}/index.html"} for name in libraries]
    settings = Path(__file__).with_name("mkdocs.yml").read_text("utf-8")
    nav = json.dumps([*navigation(), {"Javadoc": apis}])
    (folder / "mkdocs.yml").write_text(f"{settings}nav: {nav}\n", "utf-8")


if __name__ == "__main__":
    main(Path(sys.argv[1]), sys.argv[2:])
