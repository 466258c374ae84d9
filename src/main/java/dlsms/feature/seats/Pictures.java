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
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.nio.ByteBuffer;
import java.text.ParseException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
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
    private static final Logger LOG = LoggerFactory.getLogger(Pictures.class);

    private final Gateway gateway;
    private final PictureFileCache files;

    public Pictures(Gateway gateway) {
        this.gateway = gateway;
        this.files = new PictureFileCache(gateway.machine()::picture, gateway.machine()::picturesVersion);
    }

    /** @param content the new file, or a zero-length array to remove the current one */
    Picture set(Call call, Scope area, Optional<byte[]> content, Map<String, String> descriptions) {
        Inputs.check(Inputs.place(area));
        Picture.Change change = Blocking.compute(() -> validate(content, descriptions));
        var command = new LibraryCommand.SetPicture(area, Optional.empty(), change);
        return logChange(gateway.change(call, command, PlaceDetails.class).picture());
    }

    Picture set(Call call, SeatId seat, Optional<byte[]> content, Map<String, String> descriptions) {
        Picture.Change change = Blocking.compute(() -> validate(content, descriptions));
        var command = new LibraryCommand.SetPicture(Scope.ALL, Optional.of(seat), change);
        return logChange(gateway.change(call, command, Seat.class).details().picture());
    }

    private static Picture logChange(Picture picture) {
        LOG.info("event=picture-changed bytes={}", picture.file().bytes());
        return picture;
    }

    private static Picture.Change validate(Optional<byte[]> content, Map<String, String> descriptions) {
        var texts = new TreeMap<String, String>();
        for (Map.Entry<String, String> each : descriptions.entrySet()) {
            Inputs.check(
                    Inputs.checkLanguageKey("descriptions", each.getKey()),
                    Inputs.text(TextRule.DESCRIPTION, each.getValue()));
            texts.put(
                    LanguageTags.normalize(each.getKey()).orElseThrow(),
                    each.getValue().strip());
        }
        return new Picture.Change(content.map(Pictures::parseUpload), texts);
    }

    private static Picture.Upload parseUpload(byte[] content) {
        if (content.length == 0) {
            return Picture.Upload.NONE;
        }
        if (content.length > Picture.FILE_BYTES_MAX) {
            throw new FailureException(new Failure.Invalid(
                    Failure.InvalidReason.BAD_VALUE,
                    "content",
                    "the picture has more than " + Picture.FILE_BYTES_MAX + " bytes (pictureBytesMax): scale it down",
                    OptionalLong.of(Picture.FILE_BYTES_MAX)));
        }
        try {
            PictureFormat format = PictureFormat.of(content);
            String hash = HexFormat.of().formatHex(Sha256.digest().digest(content));
            return new Picture.Upload(
                    new Picture.File(hash, content.length, format.width(), format.height()),
                    new Picture.Content(format.mediaType(), ByteBuffer.wrap(content)));
        } catch (ParseException e) {
            throw Inputs.badValue("content", e.getMessage());
        }
    }

    /**
     * Returns a picture's file. If this node has the file, it answers without contacting a majority of the cluster. Its
     * copy cannot be outdated, because a hash always identifies the same content.
     */
    HttpBody readFile(Call call, String hash) {
        if (!HASH.matcher(hash).matches()) {
            throw new FailureException(Refusal.PICTURE_UNKNOWN);
        }
        Optional<HttpBody> file = Blocking.compute(() -> files.get(hash));
        if (file.isEmpty()) {
            gateway.read(call, _ -> hash); // waits until this node is up to date
            file = Blocking.compute(() -> files.get(hash));
        }
        return file.orElseThrow(() -> new FailureException(Refusal.PICTURE_UNKNOWN));
    }
}
