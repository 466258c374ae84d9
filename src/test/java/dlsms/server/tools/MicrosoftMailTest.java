package dlsms.server.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dlsms.feature.messages.mail.ScriptedMailServer;
import dlsms.net.tls.CertificateAuthority;
import dlsms.server.config.NodeOption;
import dlsms.server.exit.FatalCondition;
import dlsms.servers.TokenService;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that each refusal of Microsoft 365 is explained by its real cause. */
@Tier.All
class MicrosoftMailTest {

    private static final String SIGN_IN_FAILED = "535 5.7.139 Authentication unsuccessful, ";

    @TempDir
    private Path folder;

    private final Map<NodeOption, String> options = new HashMap<>();
    private ScriptedMailServer server;
    private TokenService tokens;

    @BeforeEach
    void start() throws Exception {
        Path keys = CertificateAuthority.openOrCreate(folder.resolve("ca"), Instant.now())
                .issue("mail", List.of("localhost"), Instant.now());
        server = ScriptedMailServer.secured(keys);
        tokens = new TokenService(keys);
        options.put(NodeOption.MAIL_SERVER, "smtp://" + TokenService.MAILBOX + "@localhost:" + server.port());
        options.put(NodeOption.MAIL_FROM, TokenService.MAILBOX);
        options.put(NodeOption.MAIL_CA, folder.resolve("ca/ca.crt").toString());
        options.put(NodeOption.MAIL_OAUTH, tokens.tokenUrl().toString());
        options.put(NodeOption.MAIL_OAUTH_CLIENT, TokenService.CLIENT);
        options.put(
                NodeOption.MAIL_OAUTH_SECRET_FILE,
                Files.writeString(folder.resolve("secret"), TokenService.SECRET).toString());
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        tokens.close();
    }

    private String problem() {
        String problem =
                MailCheck.run(options, Map.of(), "ann@uni.example").problem().orElse("");
        assertThat(problem).doesNotContain(TokenService.SECRET, "Trace ID");
        return problem;
    }

    private void refuse(String command, String answer) {
        server.answer(line -> line.startsWith("EHLO")
                ? "250-outlook\r\n250-STARTTLS\r\n250 AUTH LOGIN XOAUTH2"
                : line.startsWith(command) ? answer : null);
    }

    private void usePassword() {
        options.put(NodeOption.MAIL_PASSWORD_FILE, options.get(NodeOption.MAIL_OAUTH_SECRET_FILE));
        options.keySet().removeIf(option -> option.name().startsWith("MAIL_OAUTH"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "AUTH | " + SIGN_IN_FAILED + "basic authentication is disabled. | Use OAuth",
                "AUTH | 550 5.7.30 Basic authentication is not supported for Client Submission. | Use OAuth",
                "MAIL | 550 5.7.30 Basic authentication is not supported for Client Submission. | Use OAuth",
                "AUTH | " + SIGN_IN_FAILED + "SmtpClientAuthentication is disabled for the Tenant. | Set-CASMailbox",
                "AUTH | " + SIGN_IN_FAILED + "user is locked by your organization's security defaults policy. | OAuth",
                "AUTH | " + SIGN_IN_FAILED + "the request did not meet the criteria to be authenticated | Conditional"
            })
    void correctPasswordIsNotBlamed(String command, String answer, String advice) {
        usePassword();
        refuse(command, answer);

        assertThat(problem()).contains(advice).doesNotContain("--mail-password-file", "--mail-from");
    }

    @Test
    void wrongPasswordIsStillNamed() {
        usePassword();
        refuse("AUTH", SIGN_IN_FAILED + "the user credentials were incorrect.");
        assertThat(problem()).endsWith("--mail-password-file");

        refuse("AUTH", "535 5.7.3 Authentication unsuccessful");
        assertThat(problem()).contains("--mail-password-file", "--mail-oauth");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "AUTH | 535 5.7.3 Authentication unsuccessful | SMTP.SendAsApp",
                "AUTH | " + SIGN_IN_FAILED + "SmtpClientAuthentication is disabled for the Mailbox. | Set-CASMailbox",
                ". | 430 4.2.0 STOREDRV; mailbox logon failure; MapiExceptionLogonFailed | Add-MailboxPermission",
                ". | 550 5.7.60 SMTP; Client does not have permissions to send as this sender | --mail-from",
                ". | 550 5.1.8 Access denied, bad outbound sender | restricted users"
            })
    void refusalDespiteATokenIsExplained(String command, String answer, String advice) {
        refuse(command, answer);

        assertThat(problem()).contains(advice).doesNotContain("password");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "401 | AADSTS7000215: Invalid client secret provided. | its value, not its ID",
                "401 | AADSTS7000222: The provided client secret keys are expired. | secret has expired",
                "400 | AADSTS700016: Application was not found in the directory. | application (client) ID",
                "400 | AADSTS90002: Tenant not found. | directory (tenant) ID",
                "400 | AADSTS1: Something new. | Something new. Check --mail-oauth",
                "503 | AADSTS90033: A transient error has occurred. | will try again"
            })
    void refusedTokenRequestIsExplained(int status, String description, String advice) {
        tokens.refuse(status, description);

        assertThat(problem()).startsWith("No OAuth token from localhost").contains(advice);
        assertThat(server.commands()).isEmpty();
    }

    @Test
    void unreachableOrUntrustedTokenServiceIsExplained() {
        options.remove(NodeOption.MAIL_CA);
        assertThat(problem()).contains("No OAuth token", "--mail-ca");
        assertThat(tokens.requestCount()).isZero();

        tokens.close();
        assertThat(problem()).contains("No OAuth token", "firewall");
    }

    @Test
    void tokenIsNotOfferedAsAPassword() {
        assertThat(problem()).contains("doesn't offer OAuth");
        assertThat(server.commands()).noneMatch(line -> line.startsWith("AUTH"));
    }

    @ParameterizedTest
    @CsvSource({
        "MAIL_OAUTH, http://localhost/token, --mail-oauth: must be a URL such as https://",
        "MAIL_OAUTH, uni.example, --mail-oauth: must be a URL such as https://",
        "MAIL_OAUTH, , needs --mail-oauth",
        "MAIL_OAUTH_CLIENT, , belong together",
        "MAIL_OAUTH_SECRET_FILE, , belong together",
        "MAIL_PASSWORD_FILE, pom.xml, excludes --mail-password-file",
        "MAIL_SERVER, smtp://localhost, needs the mailbox",
        "MAIL_SERVER, , needs --mail-server"
    })
    void inconsistentOptionsAreRefused(NodeOption option, String value, String reason) {
        options.compute(option, (name, old) -> value);

        assertThatExceptionOfType(FatalCondition.class)
                .isThrownBy(this::problem)
                .withMessageContaining(reason);
    }
}
