package dlsms.core.codec;

import dlsms.core.model.AccountAccess;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.AccountSecurity;
import dlsms.core.model.Block;
import dlsms.core.model.BlockCause;
import dlsms.core.model.EndedSessions;
import dlsms.core.model.Groups;
import dlsms.core.model.ImportedDates;
import dlsms.core.model.ProfileField;
import dlsms.core.model.TermsOfUse;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PrivacyCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.OneTimeCode;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.StaffRole;
import dlsms.core.model.value.UserId;
import dlsms.wire.command.AcceptTranslatedTerms;
import dlsms.wire.command.Branches;
import dlsms.wire.command.ChangeUser;
import dlsms.wire.command.ChooseMessages;
import dlsms.wire.command.Command;
import dlsms.wire.command.EndSession;
import dlsms.wire.command.Identity;
import dlsms.wire.command.ImportUsers;
import dlsms.wire.command.ImportedUser;
import dlsms.wire.command.LinkPerson;
import dlsms.wire.command.MarkAddress;
import dlsms.wire.command.NoteExport;
import dlsms.wire.command.Register;
import dlsms.wire.command.RenewCalendar;
import dlsms.wire.command.SetCode;
import dlsms.wire.command.SetTerms;
import dlsms.wire.command.UserRecord;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Encodes and decodes accounts and the commands that change them. */
public final class UserCodec {

    private UserCodec() {}

    /** Encodes an account, including its password hash. */
    public static UserRecord encode(User user) {
        var record = UserRecord.newBuilder()
                .setId(user.id().value())
                .setStudentId(user.studentId())
                .setName(user.name())
                .setPasswordHash(user.passwordHash())
                .setStaff(user.isStaff())
                .setOperator(user.role() == Role.OPERATOR)
                .setCreated(Micros.of(user.created()));
        if (!user.details().equals(AccountDetails.NEW)) {
            record.setStanding(encode(user.details()));
        }
        return record.build();
    }

    static User decode(UserRecord user) {
        return new User(
                new UserId(user.getId()),
                user.getStudentId(),
                user.getName(),
                user.getPasswordHash(),
                Role.of(user.getStaff(), user.getOperator()),
                Micros.toInstant(user.getCreated()),
                user.hasStanding() ? decode(user.getStanding()) : AccountDetails.NEW);
    }

    private static dlsms.wire.command.Standing encode(AccountDetails details) {
        var record = dlsms.wire.command.Standing.newBuilder()
                .addAllNoShows(details.noShows().stream().map(Micros::of).toList())
                .setRightsBlocked(details.access().rightsBlocked())
                .addAllImportedBlocks(details.access().importedBlocks().stream()
                        .map(Enum::name)
                        .toList())
                .setBlockReason(details.access().block().reason())
                .setAddedGroups(details.access().addedGroups().text())
                .setCalendarRenewals(details.access().calendarRenewals())
                .setIdChanges(details.access().idChanges())
                .setEmailChanges(details.access().emailChanges())
                .setEmailUntrusted(details.access().emailUntrusted());
        details.access().endedSessions().signIns().forEach(signIn -> record.addEndedSessions(Micros.of(signIn)));
        details.access()
                .terms()
                .ifPresent(accepted -> record.setTermsVersion(accepted.version())
                        .setTermsAccepted(Micros.of(accepted.time()))
                        .setTermsLanguage(accepted.language()));
        details.access().block().until().map(Micros::of).ifPresent(record::setBlockedUntil);
        encode(details.access().importedDates()).ifPresent(record::setImportedDates);
        Assignment assignment = details.access().assignment();
        if (assignment.hasExplicitRole()) {
            record.setAssignment(encode(assignment));
        } else {
            record.addAllBranches(assignment.branches());
        }
        NamedFieldCodec.write(details, record);
        details.profile().bouncedAt().map(Micros::of).ifPresent(record::setBounced);
        record.setPageLanguage(details.profile().pageLanguage());
        AccountHistoryCodec.write(details.history(), record);
        details.identities().forEach(identity -> record.addIdentities(encode(identity)));
        details.subscriptions().forEach(each -> record.addSubscriptions(SubscriptionCodec.encode(each)));
        details.pausedUntil().ifPresent(until -> record.setPausedUntil(Micros.of(until)));
        details.signedOutTime().ifPresent(moment -> record.setSignedOut(Micros.of(moment)));
        details.signInCode()
                .ifPresent(code -> record.setCode(dlsms.wire.command.OneTimeCode.newBuilder()
                        .setHash(code.hash())
                        .setUntil(Micros.of(code.expiresAt()))
                        .setByFullStaff(code.byFullStaff())));
        if (!details.access().security().equals(AccountSecurity.NONE)) {
            record.setSecurity(CredentialCodec.encode(details.access().security()));
        }
        return record.build();
    }

    private static AccountDetails decode(dlsms.wire.command.Standing details) {
        return new AccountDetails(
                NamedFieldCodec.readProfile(details)
                        .withBounce(ValueCodec.optionalInstant(details.hasBounced(), details.getBounced()))
                        .withPageLanguage(details.getPageLanguage()),
                List.copyOf(NamedFieldCodec.readFlags(details).keySet()),
                details.getNoShowsList().stream().map(Micros::toInstant).toList(),
                ValueCodec.optionalInstant(details.hasPausedUntil(), details.getPausedUntil()),
                details.hasCode()
                        ? Optional.of(new OneTimeCode(
                                details.getCode().getHash(),
                                Micros.toInstant(details.getCode().getUntil()),
                                details.getCode().getByFullStaff()))
                        : Optional.empty(),
                ValueCodec.optionalInstant(details.hasSignedOut(), details.getSignedOut()),
                new AccountAccess(
                        details.hasAssignment()
                                ? decode(details.getAssignment())
                                : Assignment.managerOf(details.getBranchesList()),
                        details.getRightsBlocked(),
                        details.getImportedBlocksList().stream()
                                .map(BlockCause::valueOf)
                                .toList(),
                        decode(details.getImportedDates()),
                        new Block(
                                details.getBlockReason(),
                                ValueCodec.optionalInstant(details.hasBlockedUntil(), details.getBlockedUntil())),
                        new Groups(details.getAddedGroups()),
                        details.getCalendarRenewals(),
                        details.getIdChanges(),
                        details.getEmailChanges(),
                        new EndedSessions(details.getEndedSessionsList().stream()
                                .map(Micros::toInstant)
                                .toList()),
                        ValueCodec.optionalInstant(details.getTermsVersion() > 0, details.getTermsAccepted())
                                .map(time -> new TermsOfUse.Acceptance(
                                        details.getTermsVersion(), time, details.getTermsLanguage())),
                        details.getEmailUntrusted(),
                        details.hasSecurity() ? CredentialCodec.decode(details.getSecurity()) : AccountSecurity.NONE),
                AccountHistoryCodec.read(details),
                details.getIdentitiesList().stream().map(UserCodec::decode).toList(),
                details.getSubscriptionsList().stream()
                        .map(SubscriptionCodec::decode)
                        .toList());
    }

    private static Optional<dlsms.wire.command.ImportedDates> encode(ImportedDates dates) {
        if (dates.equals(ImportedDates.NONE)) {
            return Optional.empty();
        }
        var record = dlsms.wire.command.ImportedDates.newBuilder();
        dates.validUntil()
                .ifPresent(time -> record.setValidUntil(Micros.of(time.toInstant()))
                        .setValidUntilOffset(time.getOffset().getTotalSeconds()));
        dates.blockedUntil()
                .ifPresent(time -> record.setBlockedUntil(Micros.of(time.toInstant()))
                        .setBlockedUntilOffset(time.getOffset().getTotalSeconds()));
        return Optional.of(record.build());
    }

    private static ImportedDates decode(dlsms.wire.command.ImportedDates dates) {
        return new ImportedDates(
                ValueCodec.optionalInstant(dates.hasValidUntil(), dates.getValidUntil())
                        .map(time -> time.atOffset(ZoneOffset.ofTotalSeconds(dates.getValidUntilOffset()))),
                ValueCodec.optionalInstant(dates.hasBlockedUntil(), dates.getBlockedUntil())
                        .map(time -> time.atOffset(ZoneOffset.ofTotalSeconds(dates.getBlockedUntilOffset()))));
    }

    private static Branches encode(Assignment assignment) {
        return Branches.newBuilder()
                .addAllNames(assignment.branches())
                .setRole(
                        assignment.role() == StaffRole.MANAGER
                                ? ""
                                : assignment.role().name())
                .setEverywhere(assignment.everywhere())
                .build();
    }

    private static Assignment decode(Branches record) {
        StaffRole role = record.getRole().isEmpty() ? StaffRole.MANAGER : StaffRole.valueOf(record.getRole());
        return new Assignment(role, record.getNamesList(), record.getEverywhere());
    }

    private static Identity encode(ExternalIdentity identity) {
        return Identity.newBuilder()
                .setIssuer(identity.issuer())
                .setSubject(identity.subject())
                .build();
    }

    private static ExternalIdentity decode(Identity identity) {
        return new ExternalIdentity(identity.getIssuer(), identity.getSubject());
    }

    static Register encode(LibraryCommand.Register command) {
        return Register.newBuilder()
                .setStudentId(command.studentId())
                .setName(command.name())
                .setPasswordHash(command.passwordHash())
                .setStaff(command.role() == Role.STAFF)
                .build();
    }

    static LibraryCommand decode(Register register) {
        return new LibraryCommand.Register(
                register.getStudentId(), register.getName(), register.getPasswordHash(), Role.of(register.getStaff()));
    }

    static ChangeUser encode(LibraryCommand.ChangeUser command) {
        return encode(command.change()).setUserId(command.user().value()).build();
    }

    private static ChangeUser.Builder encode(UserChange change) {
        var encoded = ChangeUser.newBuilder().setForgive(change.forgive()).setUnlink(change.unlink());
        encoded.setCancelReservations(change.blockOptions().cancelsReservations());
        change.blockOptions().until().map(Micros::of).ifPresent(encoded::setBlockedUntil);
        change.name().ifPresent(encoded::setName);
        change.role().ifPresent(role -> encoded.setStaff(role == Role.STAFF).setOperator(role == Role.OPERATOR));
        NamedFieldCodec.write(change.texts(), encoded);
        NamedFieldCodec.write(change.flags(), encoded);
        change.studentId().ifPresent(encoded::setStudentId);
        change.assignment().ifPresent(assignment -> encoded.setBranches(encode(assignment)));
        return encoded;
    }

    static LibraryCommand decode(ChangeUser command) {
        return new LibraryCommand.ChangeUser(new UserId(command.getUserId()), decodeChange(command));
    }

    private static UserChange decodeChange(ChangeUser change) {
        return new UserChange(
                change.hasName() ? Optional.of(change.getName()) : Optional.empty(),
                change.hasStaff() ? Optional.of(Role.of(change.getStaff(), change.getOperator())) : Optional.empty(),
                NamedFieldCodec.read(ProfileField.values(), change),
                NamedFieldCodec.readFlags(change),
                change.getForgive(),
                change.hasBranches() ? Optional.of(decode(change.getBranches())) : Optional.empty(),
                change.hasStudentId() ? Optional.of(change.getStudentId()) : Optional.empty(),
                change.getUnlink(),
                new UserChange.BlockOptions(
                        ValueCodec.optionalInstant(change.hasBlockedUntil(), change.getBlockedUntil()),
                        change.getCancelReservations()));
    }

    static LinkPerson encode(LibraryCommand.LinkPerson command) {
        return LinkPerson.newBuilder()
                .setIdentity(encode(command.identity()))
                .setStudentId(command.studentId())
                .setName(command.name())
                .setTold(encode(command.attributes()))
                .setProof(command.proof())
                .build();
    }

    static LibraryCommand decode(LinkPerson command) {
        return new LibraryCommand.LinkPerson(
                decode(command.getIdentity()),
                command.getStudentId(),
                command.getName(),
                decodeChange(command.getTold()),
                command.getProof());
    }

    static ChooseMessages encode(LibraryCommand.ChooseMessages command) {
        var encoded = ChooseMessages.newBuilder()
                .setUserId(command.user().value())
                .setWithoutPassword(command.withoutPassword());
        command.pageLanguage().ifPresent(encoded::setPageLanguage);
        NamedFieldCodec.write(command.texts(), encoded);
        return encoded.build();
    }

    static LibraryCommand decode(ChooseMessages command) {
        return new LibraryCommand.ChooseMessages(
                new UserId(command.getUserId()),
                NamedFieldCodec.read(ProfileField.MESSAGE_SETTINGS, command),
                command.getWithoutPassword(),
                command.hasPageLanguage() ? Optional.of(command.getPageLanguage()) : Optional.empty());
    }

    static MarkAddress encode(LibraryCommand.MarkAddress command) {
        return MarkAddress.newBuilder()
                .setUserId(command.user().value())
                .setEmail(command.email())
                .setBounces(command.bounces())
                .build();
    }

    static LibraryCommand decode(MarkAddress command) {
        return new LibraryCommand.MarkAddress(
                new UserId(command.getUserId()), command.getEmail(), command.getBounces());
    }

    static SetCode encode(LibraryCommand.SetCode command) {
        return SetCode.newBuilder()
                .setUserId(command.user().value())
                .setCodeHash(command.codeHash())
                .setDays(command.days())
                .build();
    }

    static LibraryCommand decode(SetCode command) {
        return new LibraryCommand.SetCode(new UserId(command.getUserId()), command.getCodeHash(), command.getDays());
    }

    static ImportUsers encode(LibraryCommand.ImportUsers command) {
        var list = ImportUsers.newBuilder().setCodeDays(command.codeDays());
        command.users().forEach(row -> list.addUsers(encode(row)));
        return list.build();
    }

    private static ImportedUser.Builder encode(LibraryCommand.UserRow row) {
        var user = ImportedUser.newBuilder()
                .setStudentId(row.studentId())
                .setChange(encode(row.change()))
                .setCodeHash(row.codeHash())
                .setExported(row.isExported());
        row.blocks().forEach((cause, applies) -> {
            if (applies) {
                user.addBlocks(cause.name());
            } else {
                user.addLiftedBlocks(cause.name());
            }
        });
        encode(row.dates()).ifPresent(user::setDates);
        return user;
    }

    private static LibraryCommand.UserRow decode(ImportedUser user) {
        var blocks = new TreeMap<BlockCause, Boolean>();
        user.getBlocksList().forEach(cause -> blocks.put(BlockCause.valueOf(cause), true));
        user.getLiftedBlocksList().forEach(cause -> blocks.put(BlockCause.valueOf(cause), false));
        return new LibraryCommand.UserRow(
                user.getStudentId(),
                decodeChange(user.getChange()),
                user.getCodeHash(),
                blocks,
                decode(user.getDates()),
                user.getExported());
    }

    static LibraryCommand decode(ImportUsers command) {
        return new LibraryCommand.ImportUsers(
                command.getUsersList().stream().map(user -> decode(user)).toList(), command.getCodeDays());
    }

    static LibraryCommand decode(SetTerms command) {
        return new PrivacyCommand.SetTerms(
                command.getText(),
                command.getUrl(),
                command.getCorrection(),
                new TreeMap<>(command.getTranslationsMap()));
    }

    static LibraryCommand decode(AcceptTranslatedTerms command) {
        return new PrivacyCommand.AcceptTerms(command.getVersion(), command.getLanguage());
    }

    static LibraryCommand decode(EndSession command) {
        return new PrivacyCommand.EndSession(
                new UserId(command.getUserId()),
                Micros.toInstant(command.getSignIn()),
                ValueCodec.optionalInstant(command.hasUntil(), command.getUntil()));
    }

    static Command.Builder put(Command.Builder target, PrivacyCommand command) {
        return switch (command) {
            case PrivacyCommand.SetTerms set ->
                target.setSetTerms(SetTerms.newBuilder()
                        .setText(set.text())
                        .setUrl(set.url())
                        .setCorrection(set.correction())
                        .putAllTranslations(set.translations()));
            case PrivacyCommand.AcceptTerms(int version, String language) ->
                language.isEmpty()
                        ? target.setAcceptTerms(version)
                        : target.setAcceptTranslatedTerms(AcceptTranslatedTerms.newBuilder()
                                .setVersion(version)
                                .setLanguage(language));
            case PrivacyCommand.RenewCalendar(UserId user) ->
                target.setRenewCalendar(RenewCalendar.newBuilder().addUserIds(user.value()));
            case PrivacyCommand.EndSession end -> {
                var encoded =
                        EndSession.newBuilder().setUserId(end.user().value()).setSignIn(Micros.of(end.signIn()));
                end.until().map(Micros::of).ifPresent(encoded::setUntil);
                yield target.setEndSession(encoded);
            }
            case PrivacyCommand.NoteExport(Optional<UserId> user, String table) ->
                target.setNoteExport(NoteExport.newBuilder()
                        .setTable(table)
                        .addAllUserIds(user.map(UserId::value).stream().toList()));
        };
    }
}
