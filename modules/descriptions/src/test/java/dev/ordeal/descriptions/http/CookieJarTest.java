package dev.ordeal.descriptions.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CookieJarTest {
    private static final HttpSession.Request REQUEST =
            new HttpSession.Request("GET", "/account", Map.of(), Payload.NONE);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Expires=Sat, 09 Jun 2001 10:18:14 GMT",
                "expires=Sat, 09-Jun-2001 10:18:14 -0000",
                "expires=Saturday, 09-JUN-01 10:18:14 UTC",
                "Expires=Sat Jun  9 10:18:14 2001",
                "Expires=\"9 June 2001 10:18:14\"; Max-Age=soon",
                "Expires=Sat, 09 Jun 2001 10:18:14 GMT; Expires=never"
            })
    void aDateIsReadInEachOfItsForms(String attributes) {
        assertThat(parse(attributes).expiry()).isEqualTo("2001-06-09T10:18:14Z");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Max-Age=14", "max-age = 14; Expires=Thu, 01 Jan 1970 00:00:00 GMT"})
    void anAgeCountsFromNow(String attributes) {
        Instant before = Instant.now();
        Cookie cookie = parse(attributes);

        assertThat(cookie.expiry())
                .isBetween(before.plusSeconds(14), Instant.now().plusSeconds(14));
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
        assertThat(parse(attribute).expiry()).isNull();
    }

    @Test
    void aHugeAgeDoesNotOverflow() {
        assertThat(parse("Max-Age=" + "9".repeat(30)).isExpired()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"user=\"a\"", "user=\"a\\054b\"", "user={\"id\":1}", "user=a b=="})
    void aValueIsSentBackAsItCame(String cookie) {
        CookieJar jar = new CookieJar();
        jar.store(REQUEST, setting(cookie + "; HttpOnly"));

        assertThat(jar.addTo(REQUEST).headers()).containsEntry("Cookie", cookie);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Max-Age=0", "Max-Age=-1", "Expires=Sat, 09 Jun 2001 10:17:59 GMT"})
    void anExpiredCookieRemovesTheEarlierOne(String attribute) {
        CookieJar jar = new CookieJar();
        jar.store(REQUEST, setting("user=1"));
        assertThat(jar.addTo(REQUEST).headers()).containsEntry("Cookie", "user=1");

        jar.store(REQUEST, setting("user=; " + attribute));
        assertThat(jar.addTo(REQUEST).headers()).isEmpty();
    }

    private static Cookie parse(String attributes) {
        return Cookie.parse("user=1; " + attributes, "/").orElseThrow();
    }

    private static HttpSession.Response setting(String cookie) {
        return new HttpSession.Response(200, Map.of(), List.of(cookie), "", false, "");
    }
}
