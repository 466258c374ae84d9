package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.WebNode;
import java.net.HttpCookie;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A scripted browser that keeps cookies, follows redirects, and has its own session at a {@link SamlProvider}. */
final class SamlBrowser {

    final Map<String, HttpCookie> cookies = new TreeMap<>();

    /** The user whom the provider signs in without asking for a password. */
    Optional<String> providerSession = Optional.empty();

    private final HttpClient client;
    private final ApacheProxy site;
    private final SamlProvider provider;

    SamlBrowser(HttpClient client, ApacheProxy site, SamlProvider provider) {
        this.client = client;
        this.site = site;
        this.provider = provider;
    }

    /** Signs in, as {@code user} if the provider asks for a password, and returns the resulting student ID. */
    String signIn(String user) throws Exception {
        assertThat(open("/sign-in/proxy?to=%2F", Optional.of(user))).isEqualTo(site.uri("/?signed-in"));
        return account().get("student_id").getAsString();
    }

    JsonObject account() throws Exception {
        return WebNode.json(send(request(site.uri("/v1/users/me"))));
    }

    /** Signs out as the pages do, and returns the URL at which the browser stops. */
    URI signOut() throws Exception {
        send(request(site.uri("/v1/sessions/current"))
                .header("Sec-Fetch-Site", "same-origin")
                .DELETE());
        return open("/sign-out?to=%2F", Optional.empty());
    }

    /**
     * Opens a path and returns the URL at which the browser stops.
     *
     * @param user the person who fills in the provider's form, if anybody does
     */
    URI open(String path, Optional<String> user) throws Exception {
        HttpResponse<String> response = send(request(site.uri(path)));
        for (int redirects = 0; response.statusCode() != 200; redirects++) {
            assertThat(redirects).isLessThan(20);
            URI next = response.uri()
                    .resolve(response.headers().firstValue("Location").orElseThrow());
            if (next.getPort() != provider.name().getPort()) {
                response = send(request(next));
                continue;
            }
            Optional<HttpRequest.Builder> back = visitProvider(SamlProvider.Request.of(next), user);
            if (back.isEmpty()) {
                return provider.name();
            }
            response = send(back.get());
        }
        return response.uri();
    }

    private Optional<HttpRequest.Builder> visitProvider(SamlProvider.Request asked, Optional<String> user)
            throws Exception {
        if (asked.isSignOut()) {
            providerSession = providerSession.filter(known -> !known.equals(asked.user()));
            return Optional.of(request(provider.signOutConfirmation(asked)));
        }
        if (providerSession.isEmpty() || asked.forcesPassword()) {
            if (user.isEmpty()) {
                return Optional.empty();
            }
            providerSession = user;
        }
        return Optional.of(request(asked.replyTo())
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(provider.signInForm(asked, providerSession.orElseThrow()))));
    }

    HttpRequest.Builder request(URI address) {
        String sent = cookies.values().stream()
                .filter(cookie -> address.getPath().startsWith(cookie.getPath()))
                .map(cookie -> cookie.getName() + "=" + cookie.getValue())
                .collect(Collectors.joining("; "));
        return HttpRequest.newBuilder(address).timeout(Duration.ofMinutes(1)).header("Cookie", sent);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response = client.send(request.build(), BodyHandlers.ofString());
        if (response.statusCode() >= 400) {
            throw new AssertionError(response + "\n" + response.body() + site.log());
        }
        for (String header : response.headers().allValues("Set-Cookie")) {
            HttpCookie cookie = HttpCookie.parse(header).getFirst();
            cookies.compute(cookie.getName(), (_, _) -> cookie.hasExpired() ? null : cookie);
        }
        return response;
    }
}
