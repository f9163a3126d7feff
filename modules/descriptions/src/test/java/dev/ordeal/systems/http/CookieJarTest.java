package dev.ordeal.systems.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CookieJarTest {
    private static final HttpSession.Request REQUEST =
            new HttpSession.Request("GET", "/account", Map.of(), Payload.NONE);

    /// Far from any real date on which this test will run.
    private Instant time = Instant.parse("2001-06-09T10:18:00Z");

    private final InstantSource clock = () -> time;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Max-Age=14",
                "max-age = 14; Expires=Thu, 01 Jan 1970 00:00:00 GMT",
                "Expires=Sat, 09 Jun 2001 10:18:14 GMT",
                "expires=Sat, 09-Jun-2001 10:18:14 -0000",
                "expires=Saturday, 09-JUN-01 10:18:14 UTC",
                "Expires=Sat Jun  9 10:18:14 2001",
                "Expires=\"9 June 2001 10:18:14\"; Max-Age=soon",
                "Expires=Sat, 09 Jun 2001 10:18:14 GMT; Expires=never"
            })
    void aCookieExpiresByTheClockOfTheRun(String attributes) {
        Cookie cookie = Cookie.parse("user=1; " + attributes, "/", clock).orElseThrow();

        time = time.plusSeconds(13);
        assertThat(cookie.hasExpired(clock)).isFalse();
        time = time.plusSeconds(1);
        assertThat(cookie.hasExpired(clock)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Expires=Session",
                "Expires=31 Feb 2001 00:00:00",
                "Expires=0",
                "Max-Age=",
                "Max-Age=1.5",
                "SameSite"
            })
    void aMalformedAttributeLeavesASessionCookie(String attribute) {
        assertThat(Cookie.parse("user=1; " + attribute, "/", clock))
                .contains(new Cookie("user", "1", "/", null));
    }

    @Test
    void aHugeAgeDoesNotOverflow() {
        assertThat(
                        Cookie.parse("user=1; Max-Age=" + "9".repeat(30), "/", clock)
                                .orElseThrow()
                                .hasExpired(clock))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Max-Age=0", "Max-Age=-1", "Expires=Sat, 09 Jun 2001 10:17:59 GMT"})
    void anExpiredCookieRemovesTheEarlierOne(String attribute) {
        CookieJar jar = new CookieJar(clock);
        jar.store(REQUEST, setting("user=1"));
        assertThat(jar.addTo(REQUEST).headers()).containsEntry("Cookie", "user=1");

        jar.store(REQUEST, setting("user=; " + attribute));
        assertThat(jar.addTo(REQUEST).headers()).isEmpty();
    }

    private static HttpSession.Response setting(String cookie) {
        return new HttpSession.Response(200, Map.of(), List.of(cookie), "", false, "");
    }
}
