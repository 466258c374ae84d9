package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.LogCapture;
import dlsms.http.RawHttp;
import dlsms.http.WebNode;
import dlsms.integration.auth.ClaimMapping;
import dlsms.integration.auth.PasswordSignInScope;
import dlsms.integration.auth.SignInProxy;
import dlsms.integration.auth.Strictness;
import dlsms.net.gate.TrustedProxies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests sign-in through an authenticating reverse proxy, and the refusal of forged requests. */
class ProxySignInTest {

    private static final String SECRET = "of-this-test-alone-0123456789abcdef";

    /** The proxy's headers for Ada. The proxy always sends every header, even if it is empty. */
    private static final List<String> ADA = List.of(
            "X-SSO-Secret: " + SECRET,
            "X-SSO-Issuer: https://idp.example.org",
            "eduPersonPrincipalName: s2026001",
            "displayName: ",
            "subject-id: ",
            "eduPersonUniqueId: ",
            "eduPersonEntitlement: ");

    @TempDir
    private Path folder;

    private final LogCapture log = new LogCapture();
    private WebNode node;

    private void start(String addresses) throws IOException {
        start(addresses, Optional.empty());
    }

    private void start(String addresses, Optional<String> signOut) throws IOException {
        node = WebNode.of(folder, 0, ways(addresses, signOut, false));
    }

    private static Access.SignInConfig ways(String addresses, Optional<String> signOut, boolean isStrict) {
        var claims = ClaimMapping.parse(
                SignInProxy.DEFAULT_ATTRIBUTES,
                "--sso-attributes",
                "staff=eduPersonEntitlement:urn:mace:example.org:library;desk");
        var proxy =
                new SignInProxy(TrustedProxies.parse(addresses), List.of("another-" + SECRET, SECRET), claims, signOut);
        return new Access.SignInConfig(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(proxy),
                PasswordSignInScope.STAFF,
                isStrict ? Strictness.STRICT : Strictness.TRIAL);
    }

    @AfterEach
    void stop() {
        log.close();
        node.close();
    }

    /**
     * Sends a sign-in request, and returns the raw response.
     *
     * @param changes headers that replace those in {@link #ADA}; the prefix "+" adds a header, and "-" removes one
     */
    private String signIn(String... changes) throws IOException {
        return signInTo("/staff", changes);
    }

    private String signInTo(String page, String... changes) throws IOException {
        var headers = new ArrayList<>(ADA);
        for (String change : changes) {
            if (change.startsWith("+")) {
                headers.add(change.substring(1));
            } else {
                String name = change.replaceFirst("^-", "").replaceFirst(":.*", ":");
                headers.replaceAll(header -> header.startsWith(name) ? change : header);
            }
        }
        headers.removeIf(header -> header.startsWith("-"));
        return RawHttp.send(
                node.port().port(),
                "GET /sign-in/proxy?to=" + page + " HTTP/1.1\r\nHost: a\r\nConnection: close\r\n"
                        + String.join("\r\n", headers) + "\r\n\r\n");
    }

    private JsonObject account(String studentId) {
        return WebNode.json(node.send(node.byStaff("/v1/users/student:" + studentId)));
    }

    /** Apache sends raw UTF-8 bytes in headers, which Java decodes as different characters by default. */
    @Test
    void proxyHeadersCreateAnAccount() throws Exception {
        start("127.0.0.1");
        String answer = signIn(
                "displayName: Zoë Grünwald 王", "eduPersonEntitlement: urn:x;urn:mace:example.org:library\\;desk");
        assertThat(answer)
                .contains("303 See Other", "ocation: /staff?signed-in\r\n")
                .containsIgnoringCase("set-cookie: dlsms_session=");
        assertThat(account("s2026001").get("name").getAsString()).isEqualTo("Zoë Grünwald 王");
        assertThat(account("s2026001").get("role").getAsString()).isEqualTo("STAFF");
    }

    @Test
    void browserOfStaffWithAnIdleTimeoutIsMarkedToAskForThePasswordAgain() throws Exception {
        node = WebNode.of(folder, 0, ways("127.0.0.1", Optional.empty(), true));

        assertThat(signIn()).contains("signed-in").doesNotContainPattern("dlsms_left=\\w");
        assertThat(signIn("eduPersonEntitlement: urn:mace:example.org:library\\;desk"))
                .containsPattern("dlsms_left=\\w");
    }

    /** Apache's mod_headers sends "(null)" for a variable that is not set. */
    @Test
    void nullPlaceholderIsTreatedAsAMissingAttribute() throws Exception {
        start("127.0.0.1");
        assertThat(signIn("displayName: (null)")).contains("signed-in");
        assertThat(account("s2026001").get("name").getAsString()).isEqualTo("s2026001");
        assertRefused(signIn("eduPersonPrincipalName: (null)"), "no claim eduPersonPrincipalName");
    }

    private void assertRefused(String answer, String why) {
        assertThat(answer).contains("refused=ID_TOKEN_INVALID").doesNotContainIgnoringCase("dlsms_session=");
        log.await("event=login-refused why=", why);
    }

    @Test
    void requestWithoutTheCorrectSecretIsRefused() throws Exception {
        start("127.0.0.1");
        assertRefused(signIn("-X-SSO-Secret:"), "X-SSO-Secret is missing");
        for (String wrong : List.of("", "wrong", SECRET.toUpperCase(Locale.ROOT), SECRET + "0")) {
            assertRefused(signIn("X-SSO-Secret: " + wrong), "X-SSO-Secret has another secret");
        }
        assertRefused(signIn("+X-SSO-Secret: guessed"), "X-SSO-Secret was sent more than once");
    }

    @Test
    void correctSecretFromAnUntrustedAddressIsRefused() throws Exception {
        start("192.0.2.1,::1");
        assertRefused(signIn(), "127.0.0.1 is not in --sso-proxy");
        assertRefused(signIn("+X-Forwarded-For: 192.0.2.1"), "127.0.0.1 is not in --sso-proxy");
    }

    /** The proxy forwards any of the browser's own headers that it does not replace. */
    @Test
    void duplicateOrMissingIdentityHeadersAreRefused() throws Exception {
        start("127.0.0.1");
        assertRefused(signIn("+eduPersonPrincipalName: l7"), "eduPersonPrincipalName was sent more than once");
        assertRefused(signIn("+edupersonENTITLEMENT: urn:x"), "eduPersonEntitlement was sent more than once");
        assertRefused(signIn("-subject-id:"), "subject-id is missing");
        assertRefused(signIn("-X-SSO-Issuer:"), "X-SSO-Issuer is missing");
    }

    @Test
    void kioskSignInEndsTheUniversitySessionImmediately() throws Exception {
        start("127.0.0.1");
        assertRefused(signInTo("/hall%3Fkiosk"), "needs --sso-sign-out");
        node.close();
        start("127.0.0.1", Optional.of("/sign-in/mellon/logout?ReturnTo="));
        assertThat(signInTo("/hall%3Fkiosk"))
                .contains("ocation: /sign-in/mellon/logout?ReturnTo=%2Fhall%3Fkiosk%26signed-in\r\n")
                .containsIgnoringCase("set-cookie: dlsms_session=");
    }

    @Test
    void signOutRedirectsToTheProxysLogoutPage() throws Exception {
        start("127.0.0.1", Optional.of("/sign-in/mellon/logout?ReturnTo="));
        assertThat(signIn()).containsIgnoringCase("set-cookie: dlsms_sso=yes");
        var left = node.send(node.request("/sign-out?to=/staff").header("Cookie", "dlsms_sso=yes"));
        assertThat(left.headers().firstValue("Location")).contains("/sign-in/proxy/out?to=%2Fstaff");
        var authenticated = node.send(node.request("/sign-in/proxy/out?to=%2Fstaff"));
        assertThat(authenticated.headers().firstValue("Location")).contains("/sign-in/mellon/logout?ReturnTo=%2Fstaff");
        var again = node.send(node.request("/sign-out?to=/staff"));
        assertThat(again.headers().firstValue("Location")).contains("/staff");
    }

    @Test
    void refusedKioskSignInAlsoEndsTheUniversitySession() throws Exception {
        start("127.0.0.1", Optional.of("/logout?to="));
        for (String name : List.of("(null)", "S2021001")) {
            assertThat(signInTo("/hall%3Fkiosk", "eduPersonPrincipalName: " + name, "subject-id: 7@example.org"))
                    .contains("ocation: /logout?to=%2Fhall%3Fkiosk%26refused");
        }
    }

    @Test
    void nobodyIsSignedInWhileASignOutIsUnfinished() throws Exception {
        start("127.0.0.1", Optional.of("/logout?to="));
        assertThat(signIn("+Cookie: dlsms_leaving=yes"))
                .contains("ocation: /logout?to=%2Fsign-in%2Fproxy", "dlsms_leaving=;")
                .doesNotContain("dlsms_session");
    }

    @Test
    void genericSignInUrlRedirectsToTheProxySignIn() throws Exception {
        start("127.0.0.1");
        assertThat(node.send(node.request("/sign-in?to=/staff")).headers().firstValue("Location"))
                .contains("/sign-in/proxy?to=%2Fstaff");
        assertThat(node.send(node.request("/v1/sessions:ways")).body())
                .contains("\"university\":true", "\"university_pages\":[\"/sign-in/proxy\"]");
    }

    @Test
    void proxySignInReturnsNotFoundUnlessConfigured() throws Exception {
        node = WebNode.withSampleData(folder);
        assertThat(signIn()).startsWith("HTTP/1.1 404");
    }

    @Test
    void studentStaysSignedInOnlyOnRequest() throws IOException {
        start("127.0.0.1");
        assertThat(signInTo("/&stay=yes")).contains("dlsms_stays=yes");
        assertThat(signInTo("/")).contains("dlsms_session=").doesNotContain("dlsms_stays");
    }
}
