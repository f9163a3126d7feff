package dev.ordeal.descriptions.operations;

/// How a list continues on further pages.
///
/// @param place of the URL or cursor: a JSON pointer, or the name of a header
/// @param param that takes the cursor or number: a parameter of the query, or a JSON pointer into the body of the request
/// @param more a JSON pointer to whether there is a next page; empty: the response does not say
/// @param max the number of pages after which the result is unknown
public record Pages(Kind kind, String place, String param, String more, int max) {
    public enum Kind {
        /// The response has the URL of the next page.
        NEXT,
        /// The response has a value that selects the next page.
        CURSOR,
        /// A field of the last row selects the next page.
        LAST,
        /// The number of rows so far does.
        OFFSET,
        /// Pages are numbered.
        PAGE
    }

    /// Whether only a request beyond the end shows where the list ends.
    boolean areCounted() {
        return kind == Kind.OFFSET || kind == Kind.PAGE;
    }
}
