package dlsms.cli;

import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.wire.v1.GetTermsRequest;
import dlsms.wire.v1.SetTermsRequest;
import dlsms.wire.v1.TermsOfUse;
import dlsms.wire.v1.TermsServiceGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code terms} command: shows, sets and removes the terms of use. */
@Command(
        description = "Shows and changes the terms of use that people must accept.",
        synopsisSubcommandLabel = "COMMAND")
final class TermsCommand {

    @Command(name = "show", description = "Shows the current terms of use.")
    int show(@Mixin ClusterOptions cluster, @Mixin Output output) {
        try (LibraryClient client = cluster.open()) {
            return print(
                    output, client.call(TermsServiceGrpc.getGetTermsMethod(), GetTermsRequest.getDefaultInstance()));
        }
    }

    @Command(name = "set", description = "Publishes a new version, which everybody must accept.")
    int set(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Option(names = "--text-file", paramLabel = "FILE", description = "the terms as plain text in UTF-8")
                    Path file,
            @Option(names = "--url", paramLabel = "URL", description = "URL of the full terms; '' removes it")
                    String url,
            @Option(
                            names = "--translation",
                            paramLabel = "TAG=FILE",
                            description = "the text in another language, such as de=terms-de.txt; can be repeated")
                    Map<String, Path> translations,
            @Option(names = "--correction", description = "keep the version, so that nobody is asked again")
                    boolean correction) {
        var request = SetTermsRequest.newBuilder().setCorrection(correction);
        if (file != null) {
            request.setText(read("--text-file", file));
        }
        if (url != null) {
            request.setUrl(url);
        }
        if (translations != null) {
            translations.forEach((tag, each) -> request.putTranslations(tag, read("--translation", each)));
        }
        if (request.getText().isBlank() && request.getUrl().isBlank()) {
            throw new FatalCondition(ExitCode.USAGE, "the terms are empty: give --text-file, --url or both");
        }
        return send(cluster, output, request.build());
    }

    @Command(name = "remove", description = "Removes the terms of use.")
    int remove(@Mixin ClusterOptions cluster, @Mixin Output output) {
        return send(cluster, output, SetTermsRequest.getDefaultInstance());
    }

    private static String read(String option, Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new FatalCondition(ExitCode.USAGE, option + ": can't read " + file + " as UTF-8");
        }
    }

    private static int send(ClusterOptions cluster, Output output, SetTermsRequest request) {
        try (LibraryClient client = cluster.open()) {
            return print(output, client.call(TermsServiceGrpc.getSetTermsMethod(), request));
        }
    }

    private static int print(Output output, TermsOfUse terms) {
        String content = (terms.getUrl() + "\n" + terms.getText()).strip()
                + terms.getTranslationsMap().entrySet().stream()
                        .map(each -> "\n\n[" + each.getKey() + "]\n" + each.getValue())
                        .collect(Collectors.joining());
        output.print(
                () -> terms.getVersion() == 0 ? "no terms of use" : "version " + terms.getVersion() + "\n" + content,
                () -> Json.of(terms));
        return ExitCode.OK.number();
    }
}
