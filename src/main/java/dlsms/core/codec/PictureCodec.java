package dlsms.core.codec;

import com.google.protobuf.UnsafeByteOperations;
import dlsms.core.model.Picture;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.wire.command.PictureContent;
import dlsms.wire.command.SetPicture;
import java.util.Optional;
import java.util.TreeMap;

/** Encodes and decodes pictures. */
public final class PictureCodec {

    private PictureCodec() {}

    static dlsms.wire.command.Picture encode(Picture picture) {
        return dlsms.wire.command.Picture.newBuilder()
                .setFile(encode(picture.file()))
                .putAllDescriptions(picture.descriptions())
                .build();
    }

    static Picture decode(dlsms.wire.command.Picture record) {
        return record.hasFile()
                ? new Picture(decode(record.getFile()), new TreeMap<>(record.getDescriptionsMap()))
                : Picture.NONE;
    }

    private static dlsms.wire.command.Picture.File encode(Picture.File file) {
        return dlsms.wire.command.Picture.File.newBuilder()
                .setHash(file.hash())
                .setBytes(file.bytes())
                .setWidth(file.width())
                .setHeight(file.height())
                .build();
    }

    private static Picture.File decode(dlsms.wire.command.Picture.File file) {
        return new Picture.File(file.getHash(), file.getBytes(), file.getWidth(), file.getHeight());
    }

    public static PictureContent encode(Picture.Content content) {
        return PictureContent.newBuilder()
                .setMediaType(content.mediaType())
                .setBytes(UnsafeByteOperations.unsafeWrap(content.bytes()))
                .build();
    }

    public static Picture.Content decode(PictureContent record) {
        return new Picture.Content(record.getMediaType(), record.getBytes().asReadOnlyByteBuffer());
    }

    static SetPicture encode(LibraryCommand.SetPicture command) {
        var encoded = SetPicture.newBuilder()
                .setBranch(command.area().branch())
                .setArea(command.area().area())
                .putAllDescriptions(command.change().descriptions());
        command.seat().ifPresent(seat -> encoded.setSeatId(seat.value()));
        command.change()
                .upload()
                .ifPresent(upload -> encoded.setFile(encode(upload.file())).setContent(encode(upload.content())));
        return encoded.build();
    }

    static LibraryCommand decode(SetPicture command) {
        Optional<Picture.Upload> upload = command.hasFile()
                ? Optional.of(new Picture.Upload(decode(command.getFile()), decode(command.getContent())))
                : Optional.empty();
        return new LibraryCommand.SetPicture(
                new Scope(command.getBranch(), command.getArea()),
                command.hasSeatId() ? Optional.of(new SeatId(command.getSeatId())) : Optional.empty(),
                new Picture.Change(upload, new TreeMap<>(command.getDescriptionsMap())));
    }
}
