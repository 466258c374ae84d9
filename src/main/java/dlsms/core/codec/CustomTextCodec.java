package dlsms.core.codec;

import dlsms.core.model.CustomTexts;
import dlsms.core.model.command.LibraryCommand;
import dlsms.wire.command.SetTexts;
import dlsms.wire.command.StoredTexts;
import java.util.TreeMap;

/** Encodes and decodes the library's custom texts. */
final class CustomTextCodec {

    private CustomTextCodec() {}

    static StoredTexts encode(CustomTexts customTexts) {
        return StoredTexts.newBuilder()
                .setNumber(customTexts.number())
                .setLanguage(customTexts.language())
                .putAllTexts(customTexts.texts())
                .build();
    }

    static CustomTexts decode(StoredTexts record) {
        return new CustomTexts(record.getNumber(), record.getLanguage(), new TreeMap<>(record.getTextsMap()));
    }

    static SetTexts encode(LibraryCommand.SetTexts command) {
        return SetTexts.newBuilder()
                .setLanguage(command.language())
                .putAllTexts(command.texts())
                .setReplace(command.replace())
                .build();
    }

    static LibraryCommand decode(SetTexts command) {
        return new LibraryCommand.SetTexts(
                command.getLanguage(), new TreeMap<>(command.getTextsMap()), command.getReplace());
    }
}
