package dlsms.core.codec;

import dlsms.core.model.command.ImportLoans;
import dlsms.core.model.value.UserId;
import dlsms.wire.command.Lending;
import java.util.Optional;

/** Encodes and decodes imports of loans. */
final class LoanImportCodec {

    private LoanImportCodec() {}

    static Lending.Import encode(ImportLoans command) {
        var target = Lending.Import.newBuilder();
        command.items()
                .forEach(item -> target.addItemsBuilder()
                        .setPlace(LoanCodec.encode(item.place()))
                        .addAllLoans(item.loans().stream()
                                .map(LoanImportCodec::encode)
                                .toList())
                        .addAllRemovedLoanIds(item.removed()));
        return target.build();
    }

    private static Lending.Import.Row encode(ImportLoans.Row row) {
        var target = Lending.Import.Row.newBuilder()
                .setLoanId(row.loan())
                .setUserId(row.user().value())
                .setDays(LoanCodec.encode(row.days()))
                .setExtensionDays(row.extensionDays())
                .setNotifiesHolder(row.notifiesHolder());
        row.key().ifPresent(key -> target.getKeyBuilder().setKey(key.name()).setIsCode(key.isCode()));
        return target.build();
    }

    static ImportLoans decode(Lending.Import command) {
        return new ImportLoans(command.getItemsList().stream()
                .map(item -> new ImportLoans.Item(
                        LoanCodec.decode(item.getPlace()),
                        item.getLoansList().stream()
                                .map(LoanImportCodec::decode)
                                .toList(),
                        item.getRemovedLoanIdsList()))
                .toList());
    }

    private static ImportLoans.Row decode(Lending.Import.Row row) {
        var key = new ImportLoans.Key(row.getKey().getKey(), row.getKey().getIsCode());
        return new ImportLoans.Row(
                row.getLoanId(),
                new UserId(row.getUserId()),
                LoanCodec.decode(row.getDays()),
                row.getExtensionDays(),
                row.hasKey() ? Optional.of(key) : Optional.empty(),
                row.getNotifiesHolder());
    }
}
