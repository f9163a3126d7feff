"""Adapts two conventions of our pages to MkDocs."""
import re

NAMED_FENCE = re.compile(r"^```(\w+) (\S+)$", re.MULTILINE)
# In a table, GitHub needs a backslash before a bar even in inline code. MkDocs would show that backslash.
TABLE_ROW = re.compile(r"^\|.*\|$", re.MULTILINE)
INLINE_CODE = re.compile(r"`[^`]*`")


def show_file_name(fence):
    """A word after the language of a code block is the name of its file if it has a dot, and else a mark for a test."""
    language, name = fence.groups()
    return f'```{language} title="{name}"' if "." in name else f"```{language}"


def unescape_bars(row):
    return INLINE_CODE.sub(lambda code: code[0].replace(r"\|", "|"), row[0])


def on_page_markdown(markdown, **context):
    return TABLE_ROW.sub(unescape_bars, NAMED_FENCE.sub(show_file_name, markdown))
