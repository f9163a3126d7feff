package dev.ordeal.results.record;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.SerializedString;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// Replaces the strings in a JSON text, which is how secrets are masked there.
public final class JsonStrings {
    /// A key of this form names a field, which readers must still find if a password is the same word. Other keys are data, such as
    /// the log lines that a search has counted.
    private static final Pattern FIELD_NAME = Pattern.compile("[a-z]\\w{0,23}");

    private JsonStrings() {}

    /// Returns the text without its white space. Several values, as in JSON Lines, stay on lines of their own.
    ///
    /// @throws UncheckedIOException if it is not JSON
    public static String replace(String json, UnaryOperator<String> replacement) {
        StringWriter replaced = new StringWriter();
        try (JsonParser in = StoredJson.JSON.createParser(json);
                JsonGenerator out = StoredJson.JSON.createGenerator(replaced)) {
            out.setRootValueSeparator(new SerializedString("\n"));
            while (in.nextToken() != null) {
                if (in.hasToken(JsonToken.VALUE_STRING)) {
                    out.writeString(replacement.apply(in.getText()));
                } else if (in.hasToken(JsonToken.FIELD_NAME)
                        && !FIELD_NAME.matcher(in.getText()).matches()) {
                    out.writeFieldName(replacement.apply(in.getText()));
                } else {
                    out.copyCurrentEvent(in);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return replaced.toString();
    }
}
