package dlsms.cli;

import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.wire.v1.GetLibraryRequest;
import dlsms.wire.v1.Library;
import dlsms.wire.v1.LibraryServiceGrpc;
import dlsms.wire.v1.UpdateLibraryRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code library} command: shows and changes the library's name, logo and links. */
@Command(description = "Shows and changes the name, logo and links on all pages.", synopsisSubcommandLabel = "COMMAND")
final class LibraryDetailsCommand {

    private static final List<String> HEADER = List.of("DETAIL", "VALUE");

    private static final Map<String, String> IMAGE_TYPES = Map.of(
            "png", "image/png",
            "jpg", "image/jpeg",
            "jpeg", "image/jpeg",
            "webp", "image/webp",
            "svg", "image/svg+xml");

    /** The maximum length of a value in the table. Longer values are truncated. */
    private static final int VALUE_CHARS_MAX = 80;

    @Command(name = "show", description = "Shows the library's name, logo and links.")
    int show(@Mixin ClusterOptions cluster, @Mixin Output output) {
        try (LibraryClient client = cluster.open()) {
            print(
                    output,
                    client.call(LibraryServiceGrpc.getGetLibraryMethod(), GetLibraryRequest.getDefaultInstance()));
            return ExitCode.OK.number();
        }
    }

    /** The options of {@code library change}. */
    static final class Details {

        @Option(names = "--name", paramLabel = "TEXT", description = "the library's name")
        private String name;

        @Option(names = "--contact", paramLabel = "TEXT", description = "contact details")
        private String contact;

        @Option(names = "--colour", paramLabel = "#RRGGBB", description = "colour of the line at the top of each page")
        private String colour;

        @Option(
                names = "--logo",
                paramLabel = "FILE",
                description = "image of at most 75 kB: PNG, JPEG, WebP or SVG. '' for none")
        private String logo;

        @Option(names = "--imprint", paramLabel = "URL", description = "URL of the imprint")
        private String imprintUrl;

        @Option(names = "--privacy", paramLabel = "URL", description = "URL of the privacy notice")
        private String privacyUrl;

        @Option(names = "--accessibility", paramLabel = "URL", description = "URL of the accessibility statement")
        private String accessibilityUrl;

        @Option(
                names = "--default-language",
                paramLabel = "TAG",
                description = "language for readers whose own is unknown or not available, such as de")
        private String defaultLanguage;

        private UpdateLibraryRequest toRequest() {
            var request = UpdateLibraryRequest.newBuilder();
            Optional.ofNullable(name).ifPresent(request::setName);
            Optional.ofNullable(contact).ifPresent(request::setContact);
            Optional.ofNullable(colour).ifPresent(request::setColour);
            Optional.ofNullable(logo).map(LibraryDetailsCommand::readAsDataUrl).ifPresent(request::setLogo);
            Optional.ofNullable(imprintUrl).ifPresent(request::setImprintUrl);
            Optional.ofNullable(privacyUrl).ifPresent(request::setPrivacyUrl);
            Optional.ofNullable(accessibilityUrl).ifPresent(request::setAccessibilityUrl);
            Optional.ofNullable(defaultLanguage).ifPresent(request::setDefaultLanguage);
            return request.build();
        }
    }

    @Command(name = "change", description = "Changes the given details. '' removes a detail.")
    int change(@Mixin ClusterOptions cluster, @Mixin Output output, @Mixin Details details) {
        UpdateLibraryRequest request = details.toRequest();
        try (LibraryClient client = cluster.open()) {
            print(output, client.call(LibraryServiceGrpc.getUpdateLibraryMethod(), request));
            return ExitCode.OK.number();
        }
    }

    private static String readAsDataUrl(String file) {
        if (file.isEmpty()) {
            return "";
        }
        String extension = file.substring(file.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        String type = Optional.ofNullable(IMAGE_TYPES.get(extension))
                .orElseThrow(() -> new FatalCondition(
                        ExitCode.USAGE, "--logo: " + file + " must end in .png, .jpg, .webp or .svg"));
        try {
            return "data:" + type + ";base64," + Base64.getEncoder().encodeToString(Files.readAllBytes(Path.of(file)));
        } catch (IOException e) {
            throw new FatalCondition(ExitCode.USAGE, "--logo: can't read " + file);
        }
    }

    private static void print(Output output, Library library) {
        List<Map.Entry<String, String>> all = library.getAllFields().entrySet().stream()
                .map(each -> Map.entry(each.getKey().getName(), each.getValue().toString()))
                .toList();
        output.print(() -> TextTable.of(HEADER, all, LibraryDetailsCommand::row), () -> Json.of(library));
    }

    private static List<String> row(Map.Entry<String, String> detail) {
        String value = detail.getValue();
        return List.of(
                detail.getKey(),
                value.length() > VALUE_CHARS_MAX ? value.substring(0, VALUE_CHARS_MAX) + "..." : value);
    }
}
