package dlsms.core.codec;

import dlsms.core.seat.OwnTexts;
import dlsms.core.seat.command.SeatCommand;
import dlsms.wire.command.SetTexts;
import dlsms.wire.command.StoredTexts;
import java.util.TreeMap;

/** Encodes and decodes the library's own texts. */
final class OwnTextCodec {

    private OwnTextCodec() {}

    static StoredTexts encode(OwnTexts own) {
        return StoredTexts.newBuilder()
                .setNumber(own.number())
                .setLanguage(own.language())
                .putAllTexts(own.texts())
                .build();
    }

    static OwnTexts decode(StoredTexts record) {
        return new OwnTexts(record.getNumber(), record.getLanguage(), new TreeMap<>(record.getTextsMap()));
    }

    static SetTexts encode(SeatCommand.SetTexts command) {
        return SetTexts.newBuilder()
                .setLanguage(command.language())
                .putAllTexts(command.texts())
                .setReplace(command.replace())
                .build();
    }

    static SeatCommand decode(SetTexts command) {
        return new SeatCommand.SetTexts(
                command.getLanguage(), new TreeMap<>(command.getTextsMap()), command.getReplace());
    }
}
