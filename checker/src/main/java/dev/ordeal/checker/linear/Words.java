package dev.ordeal.checker.linear;

/// Finds whole words in a text.
public final class Words {
    private Words() {}

    /// Whether the text has this word, and not only as a part of a longer one. No text has the empty word.
    public static boolean contains(String text, String word) {
        for (int start = text.indexOf(word);
                start >= 0 && !word.isEmpty();
                start = text.indexOf(word, start + 1)) {
            if (!isInWord(text, start - 1) && !isInWord(text, start + word.length())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isInWord(String text, int index) {
        return index >= 0 && index < text.length() && Character.isLetterOrDigit(text.charAt(index));
    }
}
