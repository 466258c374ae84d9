package dlsms.feature.messages.mail;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The target of {@code bin/fuzz bounces}. */
public final class BounceFuzzer {

    private BounceFuzzer() {}

    public static void fuzzerTestOneInput(byte[] input) {
        DeliveryReport.parse(input).ifPresent(report -> {
            BounceTokens.parseUserId(report.token());
            report.isAddressUnknown();
        });
    }

    static List<byte[]> seeds() {
        String report =
                DeliveryReportTest.report("7.20000.abc", DeliveryReportTest.failed("5.1.1", "550 no such user"));
        String plain = "text/plain\n\nExplanation";
        String encoded = "text/plain; name*0*=utf-8''a%20; name*1=\"b\" (c)\nContent-Transfer-Encoding: ";
        return Stream.of(
                        report,
                        DeliveryReportTest.report("7", "Action: failed\nStatus: 5.0.0"),
                        "Content-Type: multipart/mixed; boundary=g\n\n--g\n" + report + "--g--\n",
                        report.replace(plain, encoded + "base64\n\nQW5uIQ=="),
                        report.replace(plain, encoded + "quoted-printable\n\na=20=\nb"),
                        report.replace(plain, encoded + "uuencode\n\nbegin 644 a\n#0V%T\n`\nend"))
                .map(text -> text.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    /** Writes the seeds into the given folder. */
    public static void main(String[] arguments) throws IOException {
        List<byte[]> seeds = seeds();
        for (int i = 0; i < seeds.size(); i++) {
            Files.write(Path.of(arguments[0], "seed-" + i), seeds.get(i));
        }
    }
}
