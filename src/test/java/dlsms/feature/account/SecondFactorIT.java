package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.browser.Browser;
import dlsms.core.model.SecondFactor;
import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import dlsms.process.Tool;
import dlsms.tier.Tier;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A librarian of a strict installation, in a real browser and with {@code oathtool} as the app, on three nodes. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tier.Release
class SecondFactorIT {

    private static final String OATHTOOL = System.getProperty("dlsms.oathtool", "/usr/bin/oathtool");
    private static final String CODE = "dialog [name=second_factor_code]";

    @Test
    void codeWorksOnceAndGuessesAreCountedAcrossALeaderChange(@TempDir Path folder) throws IOException {
        assumeTrue(Browser.isThere(), "no browser here");
        assumeTrue(Files.isExecutable(Path.of(OATHTOOL)), "no oathtool here");
        Path password = Files.writeString(folder.resolve("password"), SignInClient.PASSWORD);
        List<String> options =
                List.of("--strict", "--first-staff=librarian", "--first-staff-password-file=" + password);
        try (var cluster = RealCluster.start("SecondFactorIT", 3, options);
                var browser = new Browser(1_280, 800)) {
            RealNode leader = cluster.awaitLeader();
            List<RealNode> others = cluster.nodesExcept(leader);
            signIn(browser, leader);
            String secret =
                    String.join("", browser.find("dialog code").getText().split(" "));
            browser.picture(Path.of("target/pictures/staff/second-factor.png"));
            assertThat(browser.barriers()).isEmpty();
            String first = code(secret, 0);
            enter(browser, first);
            signOut(browser);

            leader.kill();
            signIn(browser, others.getFirst());
            enter(browser, first);
            browser.await(
                    "dialog .alert",
                    "This code is wrong or was already used. Enter the next one that your app shows,"
                            + " and check your phone’s clock.");
            enter(browser, code(secret, 30));
            signOut(browser);

            for (int guess = 0; guess <= SecondFactor.FAILURES_MAX; guess++) {
                signIn(browser, others.get(guess % 2));
                enter(browser, "12345");
                browser.find("dialog .alert");
            }
            assertThat(browser.texts("dialog .alert"))
                    .singleElement()
                    .asString()
                    .startsWith("Too many wrong codes");

            RealNode survivor = others.getFirst();
            Tool.Result removed = Tool.run(
                    "bin/dlsms",
                    List.of(
                            "user",
                            "remove-second-factor",
                            "student:librarian",
                            "--nodes",
                            "127.0.0.1:" + survivor.grpcPort(),
                            "--token-file",
                            survivor.operatorTokenFile().toString()));
            assertThat(removed.exitCode()).as(removed.output()).isZero();
            signIn(browser, survivor);
            browser.find("dialog code");
        }
    }

    private static void signIn(Browser browser, RealNode node) {
        browser.open(URI.create("http://127.0.0.1:" + node.httpPort() + "/staff"));
        browser.fill("input[name=student_id]", "librarian");
        browser.fill("input[name=password]", SignInClient.PASSWORD);
        browser.press("form .main");
        browser.find(CODE);
    }

    private static void enter(Browser browser, String code) {
        browser.fill(CODE, code);
        browser.press("dialog .main");
    }

    private static void signOut(Browser browser) {
        browser.press(".menu footer button");
        browser.find("main.sign-in");
    }

    private static String code(String secret, int secondsAhead) {
        String time = "--now=@" + Instant.now().plusSeconds(secondsAhead).getEpochSecond();
        return Tool.run(OATHTOOL, List.of("--totp", "--base32", time, secret))
                .output()
                .strip();
    }
}
