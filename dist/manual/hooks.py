"""Adapts the conventions of our pages to MkDocs, and their tables and pictures to narrow screens."""
import itertools
import re

NAMED_FENCE = re.compile(r"^```(\w+) (\S+)$", re.MULTILINE)
# In a table, GitHub needs a backslash before a bar even in inline code. MkDocs would show that backslash.
TABLE_ROW = re.compile(r"^\|.*\|$", re.MULTILINE)
INLINE_CODE = re.compile(r"`[^`]*`")
TABLE = re.compile(r"<table>.*?</table>", re.DOTALL)
HEADING_CELL = re.compile(r"<th\b[^>]*>(.*?)</th>", re.DOTALL)
TAG = re.compile(r"<[^>]*>")
# A picture that is a paragraph of its own, and so is in no link yet.
PICTURE = re.compile(r'(?<=<p>)<img [^>]*src="([^"]*)"[^>]*>(?=</p>)')


def show_file_name(fence):
    """A word after the language of a code block is the name of its file if it has a dot, and else a mark for a test."""
    language, name = fence.groups()
    return f'```{language} title="{name}"' if "." in name else f"```{language}"


def unescape_bars(row):
    return INLINE_CODE.sub(lambda code: code[0].replace(r"\|", "|"), row[0])


def on_page_markdown(markdown, **context):
    return TABLE_ROW.sub(unescape_bars, NAMED_FENCE.sub(show_file_name, markdown))


def label_cells(table: re.Match[str]) -> str:
    """Gives each cell of a wide table the heading of its column, so that a phone can show a row as a list."""
    headings = [TAG.sub("", heading).replace('"', "&quot;") for heading in HEADING_CELL.findall(table[0])]
    if len(headings) < 3:
        return table[0]
    labels = itertools.cycle(headings)
    return re.sub(r"<td\b", lambda cell: f'<td data-label="{next(labels)}"', table[0])


def on_page_content(html: str, **context: object) -> str:
    return TABLE.sub(label_cells, PICTURE.sub(r'<a href="\1">\g<0></a>', html))
