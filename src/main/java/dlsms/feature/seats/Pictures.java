package dlsms.feature.seats;

import com.google.api.HttpBody;
import dlsms.core.model.Picture;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.TextRule;
import dlsms.engine.hash.Sha256;
import dlsms.integration.language.LanguageTags;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.nio.ByteBuffer;
import java.text.ParseException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates, stores and reads the pictures of areas and seats. Thread-safe.
 *
 * <p>Nodes read only the headers of a picture. A decoder would need the pixels in memory, and the JDK has none for
 * WebP. Metadata libraries parse far more of an untrusted file.
 */
public final class Pictures {

    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
    private static final Result<HttpBody> NOT_FOUND =
            Result.failed(new Failure.Rejected(Refusal.PICTURE_UNKNOWN.rejected()));
    private static final Logger LOG = LoggerFactory.getLogger(Pictures.class);

    private final Gateway gateway;
    private final PictureFileCache files;

    public Pictures(Gateway gateway) {
        this.gateway = gateway;
        this.files = new PictureFileCache(gateway.machine()::picture, gateway.machine()::picturesVersion);
    }

    /** @param content the new file, or a zero-length array to remove the current one */
    CompletableFuture<Result<Picture>> set(
            Call call, Scope area, Optional<byte[]> content, Map<String, String> descriptions) {
        return Inputs.check(Inputs.place(area))
                .then(valid -> validateAndPropose(
                        content,
                        descriptions,
                        change -> gateway.change(
                                        call,
                                        new LibraryCommand.SetPicture(area, Optional.empty(), change),
                                        PlaceDetails.class)
                                .thenApply(result -> result.map(PlaceDetails::picture))));
    }

    CompletableFuture<Result<Picture>> set(
            Call call, SeatId seat, Optional<byte[]> content, Map<String, String> descriptions) {
        return validateAndPropose(
                content,
                descriptions,
                change -> gateway.change(
                                call, new LibraryCommand.SetPicture(Scope.ALL, Optional.of(seat), change), Seat.class)
                        .thenApply(result ->
                                result.map(changed -> changed.details().picture())));
    }

    private CompletableFuture<Result<Picture>> validateAndPropose(
            Optional<byte[]> content,
            Map<String, String> descriptions,
            Function<Picture.Change, CompletableFuture<Result<Picture>>> propose) {
        return gateway.runAsync(() -> validate(content, descriptions))
                .thenCompose(result -> result.then(propose))
                .thenApply(result -> result.map(picture -> {
                    LOG.info("event=picture-changed bytes={}", picture.file().bytes());
                    return picture;
                }));
    }

    private static Result<Picture.Change> validate(Optional<byte[]> content, Map<String, String> descriptions) {
        var texts = new TreeMap<String, String>();
        for (Map.Entry<String, String> each : descriptions.entrySet()) {
            Optional<Failure> problem = Inputs.checkLanguageKey("descriptions", each.getKey())
                    .or(() -> Inputs.text(TextRule.DESCRIPTION, each.getValue()));
            if (problem.isPresent()) {
                return Result.failed(problem.get());
            }
            texts.put(
                    LanguageTags.normalize(each.getKey()).orElseThrow(),
                    each.getValue().strip());
        }
        return content.isEmpty()
                ? Result.ok(new Picture.Change(Optional.empty(), texts))
                : parseUpload(content.get()).map(upload -> new Picture.Change(Optional.of(upload), texts));
    }

    private static Result<Picture.Upload> parseUpload(byte[] content) {
        if (content.length == 0) {
            return Result.ok(Picture.Upload.NONE);
        }
        if (content.length > Picture.FILE_BYTES_MAX) {
            return Result.failed(new Failure.Invalid(
                    Failure.InvalidReason.BAD_VALUE,
                    "content",
                    "the picture has more than " + Picture.FILE_BYTES_MAX + " bytes (pictureBytesMax): scale it down",
                    OptionalLong.of(Picture.FILE_BYTES_MAX)));
        }
        try {
            PictureFormat format = PictureFormat.of(content);
            String hash = HexFormat.of().formatHex(Sha256.digest().digest(content));
            return Result.ok(new Picture.Upload(
                    new Picture.File(hash, content.length, format.width(), format.height()),
                    new Picture.Content(format.mediaType(), ByteBuffer.wrap(content))));
        } catch (ParseException e) {
            return Result.failed(Inputs.invalid("content", e.getMessage()));
        }
    }

    /**
     * Returns a picture's file. If this node has the file, it answers without contacting a majority of the cluster. Its
     * copy cannot be outdated, because a hash always identifies the same content.
     */
    CompletableFuture<Result<HttpBody>> readFile(Call call, String hash) {
        if (!HASH.matcher(hash).matches()) {
            return CompletableFuture.completedFuture(NOT_FOUND);
        }
        return readStored(hash)
                .thenCompose(first -> first != NOT_FOUND
                        ? CompletableFuture.completedFuture(first)
                        : gateway.read(call, state -> hash).thenCompose(current -> current.then(this::readStored)));
    }

    private CompletableFuture<Result<HttpBody>> readStored(String hash) {
        return gateway.runAsync(() -> files.get(hash).map(Result::ok).orElse(NOT_FOUND));
    }
}
