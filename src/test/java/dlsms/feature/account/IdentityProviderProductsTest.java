package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.http.WebNode;
import dlsms.integration.auth.ClaimMapping;
import dlsms.integration.auth.OidcClientConfig;
import dlsms.process.FreePorts;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests identity providers, which differ in their claims and in where they send them. Each fake provider sends what its
 * product's documentation describes, and the node uses the settings from docs/running/sign-in.md.
 */
class IdentityProviderProductsTest {

    @TempDir
    private Path folder;

    private enum Product {
        KEYCLOAK(
                "staff=groups:librarians",
                "openid profile",
                Map.of("preferred_username", "s2026001", "name", "Ada Meyer", "groups", List.of("librarians")),
                Map.of()),
        /** By default, sends only the subject in ID tokens. Can sign UserInfo responses. */
        SHIBBOLETH(
                "student_id=uid,staff=eduperson_entitlement:urn:mace:uni.example:librarian",
                "openid profile eduperson_entitlement",
                Map.of(),
                Map.of(
                        "uid",
                        "s2026001",
                        "name",
                        "Ada Meyer",
                        "eduperson_entitlement",
                        List.of("urn:mace:uni.example:member", "urn:mace:uni.example:librarian"))),
        SURFCONEXT(
                "student_id=uids,staff=edumember_is_member_of:urn:collab:group:uni.example:librarians",
                "openid",
                Map.of("acr", "urn:oasis:names:tc:SAML:2.0:ac:classes:Password"),
                Map.of(
                        "uids",
                        List.of("s2026001"),
                        "name",
                        "Ada Meyer",
                        "schac_home_organization",
                        "uni.example",
                        "edumember_is_member_of",
                        List.of("urn:collab:group:uni.example:librarians"))),
        /** Sends roles as an object, and includes the profile in ID tokens only if the application asks for it. */
        ZITADEL(
                "staff=urn:zitadel:iam:org:project:roles:librarian",
                "openid profile urn:zitadel:iam:org:project:role:librarian",
                Map.of(),
                Map.of(
                        "preferred_username",
                        "s2026001",
                        "name",
                        "Ada Meyer",
                        "urn:zitadel:iam:org:project:roles",
                        Map.of("librarian", Map.of("2019", "uni.zitadel.cloud")))),
        ENTRA_ID(
                "domain=uni.example,subject=oid,staff=roles:Librarian",
                "openid profile",
                Map.of(
                        "preferred_username",
                        "s2026001@uni.example",
                        "name",
                        "Ada Meyer",
                        "oid",
                        "00000000-0000-0000-66f3-3332eca7ea81",
                        "roles",
                        List.of("Librarian")),
                Map.of("picture", "https://graph.example/photo")),
        /** Sends neither user names nor groups. */
        GOOGLE(
                "student_id=email,domain=uni.example",
                "openid profile email",
                Map.of(
                        "email",
                        "s2026001@uni.example",
                        "email_verified",
                        true,
                        "name",
                        "Ada Meyer",
                        "hd",
                        "uni.example"),
                Map.of("name", "Ada Meyer"));

        final String claims;
        final String scopes;
        final Map<String, Object> idToken;
        final Map<String, Object> userInfo;

        Product(String claims, String scopes, Map<String, Object> idToken, Map<String, Object> userInfo) {
            this.claims = claims;
            this.scopes = scopes;
            this.idToken = idToken;
            this.userInfo = userInfo;
        }
    }

    /** An identity provider and a node that is registered with it. */
    private final class Campus implements AutoCloseable {

        final StrictOidcProvider accounts;
        final WebNode node;

        Campus(String claims, String scopes) throws Exception {
            int port = FreePorts.address().getPort();
            accounts = new StrictOidcProvider("http://127.0.0.1:" + port + "/sign-in/done");
            node = WebNode.of(
                    folder,
                    port,
                    new OidcClientConfig(
                            accounts.issuer(),
                            "dlsms",
                            Optional.of(StrictOidcProvider.SECRET),
                            OidcClientConfig.parseScopes(scopes),
                            ClaimMapping.parse(claims),
                            Optional.empty()));
        }

        /** Signs in as a browser would, and returns the final redirect target. */
        String signIn() {
            HttpResponse<String> sent = node.send(node.request("/sign-in"));
            String cookie =
                    sent.headers().firstValue("Set-Cookie").orElseThrow().split(";")[0];
            URI back = URI.create(location(node.send(HttpRequest.newBuilder(URI.create(location(sent))))));
            return location(node.send(
                    node.request(back.getRawPath() + "?" + back.getRawQuery()).header("Cookie", cookie)));
        }

        private static String location(HttpResponse<String> answer) {
            return answer.headers().firstValue("Location").orElseThrow();
        }

        JsonObject account(String studentId) {
            return WebNode.json(node.send(node.byStaff("/v1/users/student:" + studentId)));
        }

        @Override
        public void close() {
            node.close();
            accounts.close();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SHIBBOLETH", "SURFCONEXT", "ZITADEL", "ENTRA_ID"})
    @NeedsBrowser
    @Tier.Release
    void browserSignInWorksWithEachProvider(Product product) throws Exception {
        try (var campus = new Campus(product.claims, product.scopes);
                var browser = new Browser(390, 800)) {
            campus.accounts.knows(product.idToken);
            campus.accounts.tells(product.userInfo, product == Product.SHIBBOLETH);
            browser.open(campus.node.uri("/"));
            browser.press("a[href^='/sign-in']");
            browser.press("nav a.to-me");
            browser.await("main", "s2026001");
        }
    }

    /** Ada must get the same student ID and account with every provider. */
    @ParameterizedTest
    @EnumSource
    void claimsOfEachProviderMapToTheSameAccount(Product product) throws Exception {
        try (var campus = new Campus(product.claims, product.scopes)) {
            campus.accounts.knows(product.idToken);
            campus.accounts.tells(product.userInfo, product == Product.SHIBBOLETH);
            assertThat(campus.signIn()).isEqualTo("/?signed-in");
            var ada = campus.account("s2026001");
            assertThat(ada.get("name").getAsString()).isEqualTo("Ada Meyer");
            assertThat(ada.get("role").getAsString())
                    .isEqualTo(product.claims.contains("staff=") ? "STAFF" : "STUDENT");
            assertThat(campus.accounts.visits.getLast()).containsEntry("scope", product.scopes);
        }
    }

    @Test
    void userInfoForAnotherSubjectIsIgnored() throws Exception {
        try (var campus = new Campus("name=name", "openid profile")) {
            campus.accounts.tells(Map.of("sub", "another", "preferred_username", "l7", "name", "Lena"), false);
            assertThat(campus.signIn()).isEqualTo("/?refused=ID_TOKEN_INVALID");

            campus.accounts.knows(Map.of("preferred_username", "s2026001"));
            assertThat(campus.signIn()).isEqualTo("/?signed-in");
            assertThat(campus.account("s2026001").get("name").getAsString()).isEqualTo("s2026001");
        }
    }
}
