package dev.ordeal.results.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A tab of a real browser that gets clicks and keys, through the DevTools protocol.
public final class BrowserTab implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String LISTENING = "DevTools listening on ";
    private static final Map<String, Integer> KEY_CODES =
            Map.of("Tab", 9, "Enter", 13, "Escape", 27, "ArrowDown", 40, " ", 32);

    private final Process process;
    private final WebSocket socket;
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final List<JsonNode> errors = new ArrayList<>();
    private String session = "";
    private int lastId;

    BrowserTab(Process process) throws Exception {
        this.process = process;
        Thread.ofVirtual()
                .start(() ->
                        process.errorReader()
                                .lines()
                                .filter(line -> line.startsWith(LISTENING))
                                .forEach(received::add));
        socket =
                HttpClient.newBuilder()
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .build()
                        .newWebSocketBuilder()
                        .buildAsync(
                                URI.create(next().substring(LISTENING.length())), new Receiver())
                        .get();
        JsonNode target =
                call("Target.createTarget", Map.of("url", "about:blank")).path("targetId");
        session =
                call("Target.attachToTarget", Map.of("targetId", target, "flatten", true))
                        .path("sessionId")
                        .asText();
        call("Runtime.enable", Map.of());
    }

    private final class Receiver implements WebSocket.Listener {
        private final StringBuilder message = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(
                WebSocket from, CharSequence part, boolean isLast) {
            message.append(part);
            if (isLast) {
                received.add(message.toString());
                message.setLength(0);
            }
            from.request(1);
            return null;
        }
    }

    public void open(Path page, int width) throws Exception {
        open(page.toUri(), width);
    }

    public void open(URI page, int width) throws Exception {
        errors.clear();
        call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", false));
        // Otherwise an address that differs only after its # would not load the page again.
        call("Page.navigate", Map.of("url", "about:blank"));
        call("Page.navigate", Map.of("url", page.toString()));
        evaluate(
                "document.readyState === 'complete' || new Promise((done) => addEventListener('load', () => done(true)))");
        assertThat(evaluate("document.documentElement.dataset.drawn").asText()).isEqualTo("true");
        assertThat(evaluate("document.documentElement.scrollWidth").asInt())
                .as("the width of the page")
                .isLessThanOrEqualTo(width);
    }

    /// The value of an expression after the next frame. Fails if a script of the page has failed.
    public JsonNode evaluate(String expression) throws Exception {
        JsonNode reply =
                call(
                        "Runtime.evaluate",
                        Map.of(
                                "expression",
                                "new Promise(requestAnimationFrame).then(() => " + expression + ")",
                                "awaitPromise",
                                true,
                                "returnByValue",
                                true));
        assertThat(reply.has("exceptionDetails")).as(reply.toString()).isFalse();
        assertThat(errors).isEmpty();
        return reply.path("result").path("value");
    }

    /// Waits until an expression is true, for at most a thousand frames.
    public void await(String condition) throws Exception {
        for (int frame = 0; !evaluate("Boolean(" + condition + ")").asBoolean(); frame++) {
            assertThat(frame).as(condition).isLessThan(1_000);
        }
    }

    public List<String> texts(String selector) throws Exception {
        return List.of(
                JSON.treeToValue(
                        evaluate(
                                "[...document.querySelectorAll(`%s`)].map((node) => node.textContent)"
                                        .formatted(selector)),
                        String[].class));
    }

    /// The text from the beginning of one element to the end of another.
    public String textBetween(String first, String last) throws Exception {
        return evaluate(
                        """
                        (() => {
                          getSelection().setBaseAndExtent(document.querySelector(`%s`), 0,
                            document.querySelector(`%2$s`), document.querySelector(`%2$s`).childNodes.length);
                          const text = getSelection().toString();
                          getSelection().empty();
                          return text;
                        })()\
                        """
                                .formatted(first, last))
                .asText();
    }

    /// A screenshot has no scrollbars, so with them it would change the layout.
    public void hideScrollbars() throws Exception {
        call("Emulation.setScrollbarsHidden", Map.of("hidden", true));
    }

    /// A PNG of the page's whole width, from the top of one element to the bottom of another.
    public byte[] screenshot(String first, String last) throws Exception {
        JsonNode clip =
                evaluate(
                        """
                        (() => {
                          const top = Math.max(0, scrollY + document.querySelector(`%s`).getBoundingClientRect().top - 6);
                          const bottom = scrollY + document.querySelector(`%s`).getBoundingClientRect().bottom + 6;
                          return {x: 0, y: top, width: document.documentElement.clientWidth, height: bottom - top, scale: 1};
                        })()\
                        """
                                .formatted(first, last));
        return call("Page.captureScreenshot", Map.of("clip", clip, "captureBeyondViewport", true))
                .path("data")
                .binaryValue();
    }

    public void click(String selector) throws Exception {
        drag(selector, 6, 6, 6);
    }

    /// Presses the mouse and releases it, at pixels from the top left corner of an element.
    public void drag(String selector, double fromX, double toX, double y) throws Exception {
        JsonNode box = scrollTo(selector);
        for (String type : List.of("mousePressed", "mouseMoved", "mouseReleased")) {
            double x = box.path("x").asDouble() + (type.equals("mousePressed") ? fromX : toX);
            call(
                    "Input.dispatchMouseEvent",
                    Map.of(
                            "type",
                            type,
                            "x",
                            x,
                            "y",
                            box.path("y").asDouble() + y,
                            "button",
                            "left",
                            "clickCount",
                            1));
        }
    }

    /// Touches the middle of an element with a finger.
    public void tap(String selector) throws Exception {
        JsonNode box = scrollTo(selector);
        Map<String, Double> finger =
                Map.of(
                        "x", box.path("x").asDouble() + box.path("width").asDouble() / 2,
                        "y", box.path("y").asDouble() + box.path("height").asDouble() / 2);
        call(
                "Input.dispatchTouchEvent",
                Map.of("type", "touchStart", "touchPoints", List.of(finger)));
        call("Input.dispatchTouchEvent", Map.of("type", "touchEnd", "touchPoints", List.of()));
    }

    /// Scrolls an element to the middle of the window, and returns its box.
    private JsonNode scrollTo(String selector) throws Exception {
        evaluate(
                "document.querySelector(`%s`).scrollIntoView({block: 'center'})"
                        .formatted(selector));
        return evaluate(
                "document.querySelector(`%s`).getBoundingClientRect().toJSON()"
                        .formatted(selector));
    }

    /// Types a text into the element that has the focus.
    public void type(String text) throws Exception {
        call("Input.insertText", Map.of("text", text));
    }

    /// Returns the text of each table or picture that is wider than its box.
    public JsonNode findCutOff() throws Exception {
        return evaluate(
                "[...document.querySelectorAll('.scroll')].filter((box) => box.scrollWidth > box.clientWidth + 1).map((box) => box.textContent.slice(0, 80))");
    }

    /// Presses keys: characters, or names such as `Tab`.
    public void press(String... keys) throws Exception {
        for (String key : keys) {
            for (String type : List.of("keyDown", "keyUp")) {
                call(
                        "Input.dispatchKeyEvent",
                        Map.of(
                                "type",
                                type,
                                "key",
                                key,
                                "text",
                                key.length() == 1 ? key : "",
                                "windowsVirtualKeyCode",
                                KEY_CODES.getOrDefault(key, 0)));
            }
        }
    }

    private JsonNode call(String method, Map<String, ?> parameters) throws Exception {
        ObjectNode request =
                JSON.valueToTree(Map.of("id", ++lastId, "method", method, "params", parameters));
        if (!session.isEmpty()) {
            request.put("sessionId", session);
        }
        socket.sendText(request.toString(), true).get();
        while (true) {
            JsonNode message = JSON.readTree(next());
            if (message.path("id").asInt() == lastId) {
                assertThat(message.has("error")).as(message.toString()).isFalse();
                return message.path("result");
            }
            if (message.path("method")
                    .asText()
                    .matches("Runtime\\.(exceptionThrown|consoleAPICalled)")) {
                errors.add(message);
            }
        }
    }

    private String next() throws InterruptedException {
        String message = received.poll(3, TimeUnit.MINUTES);
        if (message == null) {
            close();
            throw new AssertionError("the browser does not answer");
        }
        return message;
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.toHandle().destroyForcibly();
        process.onExit().join();
    }
}
