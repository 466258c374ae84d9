package dlsms.core.codec;

import dlsms.core.model.AccountSecurity;
import dlsms.core.model.IssuedKey;
import dlsms.core.model.Ownership;
import dlsms.core.model.RevokedSessions;
import dlsms.core.model.SecondFactor;
import dlsms.core.model.command.CredentialCommand;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.UserId;
import dlsms.wire.command.AdoptKeys;
import dlsms.wire.command.Command;
import dlsms.wire.command.EndSession;
import dlsms.wire.command.IssueKey;
import dlsms.wire.command.NoteKeyUse;
import dlsms.wire.command.SecondFactorCode;
import java.util.Optional;

/** Encodes and decodes an account's security data and the commands that change it. */
final class CredentialCodec {

    private CredentialCodec() {}

    static dlsms.wire.command.AccountSecurity encode(AccountSecurity security) {
        RevokedSessions revoked = security.revokedSessions();
        var record = dlsms.wire.command.AccountSecurity.newBuilder()
                .setAllRevokedUntil(Micros.of(revoked.allUntil()))
                .setUniversityRevokedUntil(Micros.of(revoked.universityUntil()))
                .setStayingRevokedUntil(Micros.of(revoked.persistentUntil()))
                .setRightsUntil(Micros.of(revoked.rightsLostAt()))
                .setKnownToAdministrator(security.knownToAdministrator())
                .setRenamedByAdministrator(security.renamedByAdministrator());
        revoked.sessions()
                .forEach(each -> record.addRevokedSessions(EndSession.newBuilder()
                        .setSignIn(Micros.of(each.signIn()))
                        .setUntil(Micros.of(each.expiresAt()))));
        security.keys().forEach(key -> record.addKeys(encode(key)));
        if (security.ownership() != Ownership.UNRECORDED) {
            record.setOwnership(security.ownership().name());
        }
        security.secondFactor()
                .ifPresent(factor -> record.getSecondFactorBuilder()
                        .setSeed(factor.seed())
                        .setLastStep(factor.lastStep())
                        .setFailures(factor.failures())
                        .setLockedUntil(Micros.of(factor.lockedUntil())));
        return record.build();
    }

    private static dlsms.wire.command.AccountSecurity.Key encode(IssuedKey key) {
        var record = dlsms.wire.command.AccountSecurity.Key.newBuilder()
                .setKind(key.kind())
                .setIssuerId(key.issuer().value())
                .setCreated(Micros.of(key.created()))
                .setUntil(Micros.of(key.expiresAt()));
        if (key.isAdopted()) {
            record.setOwnerId(key.owner().value());
        }
        return record.build();
    }

    static AccountSecurity decode(dlsms.wire.command.AccountSecurity record) {
        return new AccountSecurity(
                new RevokedSessions(
                        record.getRevokedSessionsList().stream()
                                .map(each -> new RevokedSessions.Session(
                                        Micros.toInstant(each.getSignIn()), Micros.toInstant(each.getUntil())))
                                .toList(),
                        Micros.toInstant(record.getAllRevokedUntil()),
                        Micros.toInstant(record.getUniversityRevokedUntil()),
                        Micros.toInstant(record.getStayingRevokedUntil()),
                        Micros.toInstant(record.getRightsUntil())),
                record.getKnownToAdministrator(),
                record.getRenamedByAdministrator(),
                record.getKeysList().stream()
                        .map(key -> new IssuedKey(
                                key.getKind(),
                                new UserId(key.getIssuerId()),
                                new UserId(key.hasOwnerId() ? key.getOwnerId() : key.getIssuerId()),
                                Micros.toInstant(key.getCreated()),
                                Micros.toInstant(key.getUntil())))
                        .toList(),
                record.hasSecondFactor() ? Optional.of(decode(record.getSecondFactor())) : Optional.empty(),
                record.getOwnership().isEmpty() ? Ownership.UNRECORDED : Ownership.valueOf(record.getOwnership()));
    }

    private static SecondFactor decode(dlsms.wire.command.AccountSecurity.SecondFactor factor) {
        return new SecondFactor(
                factor.getSeed(),
                factor.getLastStep(),
                factor.getFailures(),
                Micros.toInstant(factor.getLockedUntil()));
    }

    static Command.Builder put(Command.Builder target, CredentialCommand command) {
        int user = command.user().value();
        return switch (command) {
            case CredentialCommand.IssueKey key ->
                target.setIssueKey(IssueKey.newBuilder()
                        .setUserId(user)
                        .setKind(key.kind())
                        .setIssuerId(key.issuer().value())
                        .setDays(key.days()));
            case CredentialCommand.AdoptKeys adopt ->
                target.setAdoptKeys(AdoptKeys.newBuilder()
                        .setUserId(user)
                        .setOwnerId(adopt.owner().value()));
            case CredentialCommand.NoteKeyUse use ->
                target.setNoteKeyUse(NoteKeyUse.newBuilder()
                        .setUserId(user)
                        .setKind(use.kind())
                        .setPlace(PresenceCodec.encode(use.place())));
            case CredentialCommand.AddSecondFactor add ->
                target.setAddSecondFactor(encodeCode(user, add.seed(), add.step()));
            case CredentialCommand.UseSecondFactor use ->
                target.setUseSecondFactor(encodeCode(user, use.seed(), use.step()));
            case CredentialCommand.RemoveSecondFactor _ -> target.setRemoveSecondFactor(user);
        };
    }

    private static SecondFactorCode.Builder encodeCode(int user, String seed, long step) {
        return SecondFactorCode.newBuilder().setUserId(user).setSeed(seed).setStep(step);
    }

    static CredentialCommand decode(IssueKey key) {
        return new CredentialCommand.IssueKey(
                new UserId(key.getUserId()), key.getKind(), new UserId(key.getIssuerId()), key.getDays());
    }

    static CredentialCommand decode(AdoptKeys adopt) {
        return new CredentialCommand.AdoptKeys(new UserId(adopt.getUserId()), new UserId(adopt.getOwnerId()));
    }

    static CredentialCommand decode(NoteKeyUse use) {
        return new CredentialCommand.NoteKeyUse(
                new UserId(use.getUserId()), use.getKind(), PresenceCodec.decode(use.getPlace()));
    }

    static CredentialCommand decodeAdd(SecondFactorCode code) {
        return new CredentialCommand.AddSecondFactor(new UserId(code.getUserId()), code.getSeed(), code.getStep());
    }

    static CredentialCommand decodeUse(SecondFactorCode code) {
        return new CredentialCommand.UseSecondFactor(new UserId(code.getUserId()), code.getSeed(), code.getStep());
    }

    static String describe(CredentialCommand command) {
        return switch (command) {
                    case CredentialCommand.IssueKey _ -> "issue a key for user ";
                    case CredentialCommand.AdoptKeys _ -> "adopt the keys of user ";
                    case CredentialCommand.NoteKeyUse _ -> "note the use of a key by user ";
                    case CredentialCommand.AddSecondFactor _ -> "add a second factor for user ";
                    case CredentialCommand.UseSecondFactor _ -> "check the second factor of user ";
                    case CredentialCommand.RemoveSecondFactor _ -> "remove the second factor of user ";
                }
                + command.user();
    }
}
