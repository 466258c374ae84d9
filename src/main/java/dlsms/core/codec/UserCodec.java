package dlsms.core.codec;

import dlsms.core.seat.AccountAccess;
import dlsms.core.seat.AccountSecurity;
import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.EndedSessions;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.TermsOfUse;
import dlsms.core.seat.User;
import dlsms.core.seat.command.PrivacyCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.value.Assignment;
import dlsms.core.seat.value.ExternalIdentity;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.OneTimeCode;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.StaffRole;
import dlsms.core.seat.value.UserId;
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
                .setStaff(user.staff())
                .setOperator(user.role() == Role.OPERATOR)
                .setCreated(Micros.of(user.created()));
        if (!user.standing().equals(AccountStanding.NEW)) {
            record.setStanding(encode(user.standing()));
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
                user.hasStanding() ? decode(user.getStanding()) : AccountStanding.NEW);
    }

    private static dlsms.wire.command.Standing encode(AccountStanding standing) {
        var record = dlsms.wire.command.Standing.newBuilder()
                .addAllNoShows(standing.noShows().stream().map(Micros::of).toList())
                .setRightsBlocked(standing.access().rightsBlocked())
                .setCalendarRenewals(standing.access().calendarRenewals())
                .setIdChanges(standing.access().idChanges())
                .setEmailChanges(standing.access().emailChanges())
                .setEmailUntrusted(standing.access().emailUntrusted());
        standing.access().endedSessions().signIns().forEach(signIn -> record.addEndedSessions(Micros.of(signIn)));
        standing.access()
                .terms()
                .ifPresent(accepted -> record.setTermsVersion(accepted.version())
                        .setTermsAccepted(Micros.of(accepted.time()))
                        .setTermsLanguage(accepted.language()));
        Assignment assignment = standing.access().assignment();
        if (assignment.needsStaffRoles()) {
            record.setAssignment(encode(assignment));
        } else {
            record.addAllBranches(assignment.branches());
        }
        NamedFieldCodec.write(standing, record);
        standing.profile().bounced().map(Micros::of).ifPresent(record::setBounced);
        record.setPageLanguage(standing.profile().pageLanguage());
        HistoryCodec.write(standing.history(), record);
        standing.identities().forEach(identity -> record.addIdentities(encode(identity)));
        standing.subscriptions().forEach(each -> record.addSubscriptions(SubscriptionCodec.encode(each)));
        standing.pausedUntil().ifPresent(until -> record.setPausedUntil(Micros.of(until)));
        standing.signedOut().ifPresent(moment -> record.setSignedOut(Micros.of(moment)));
        standing.code()
                .ifPresent(code -> record.setCode(dlsms.wire.command.OneTimeCode.newBuilder()
                        .setHash(code.hash())
                        .setUntil(Micros.of(code.until()))
                        .setByFullStaff(code.byFullStaff())));
        if (!standing.access().security().equals(AccountSecurity.NONE)) {
            record.setSecurity(CredentialCodec.encode(standing.access().security()));
        }
        return record.build();
    }

    private static AccountStanding decode(dlsms.wire.command.Standing standing) {
        return new AccountStanding(
                NamedFieldCodec.read(standing)
                        .withBounce(ValueCodec.optional(standing.hasBounced(), standing.getBounced()))
                        .withPageLanguage(standing.getPageLanguage()),
                List.copyOf(NamedFieldCodec.flags(standing).keySet()),
                standing.getNoShowsList().stream().map(Micros::toInstant).toList(),
                ValueCodec.optional(standing.hasPausedUntil(), standing.getPausedUntil()),
                standing.hasCode()
                        ? Optional.of(new OneTimeCode(
                                standing.getCode().getHash(),
                                Micros.toInstant(standing.getCode().getUntil()),
                                standing.getCode().getByFullStaff()))
                        : Optional.empty(),
                ValueCodec.optional(standing.hasSignedOut(), standing.getSignedOut()),
                new AccountAccess(
                        standing.hasAssignment()
                                ? decode(standing.getAssignment())
                                : Assignment.managerOf(standing.getBranchesList()),
                        standing.getRightsBlocked(),
                        standing.getCalendarRenewals(),
                        standing.getIdChanges(),
                        standing.getEmailChanges(),
                        new EndedSessions(standing.getEndedSessionsList().stream()
                                .map(Micros::toInstant)
                                .toList()),
                        ValueCodec.optional(standing.getTermsVersion() > 0, standing.getTermsAccepted())
                                .map(time -> new TermsOfUse.Acceptance(
                                        standing.getTermsVersion(), time, standing.getTermsLanguage())),
                        standing.getEmailUntrusted(),
                        standing.hasSecurity() ? CredentialCodec.decode(standing.getSecurity()) : AccountSecurity.NONE),
                HistoryCodec.read(standing),
                standing.getIdentitiesList().stream().map(UserCodec::decode).toList(),
                standing.getSubscriptionsList().stream()
                        .map(SubscriptionCodec::decode)
                        .toList());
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

    static Register encode(SeatCommand.Register command) {
        return Register.newBuilder()
                .setStudentId(command.studentId())
                .setName(command.name())
                .setPasswordHash(command.passwordHash())
                .setStaff(command.role() == Role.STAFF)
                .build();
    }

    static SeatCommand decode(Register register) {
        return new SeatCommand.Register(
                register.getStudentId(), register.getName(), register.getPasswordHash(), Role.of(register.getStaff()));
    }

    static ChangeUser encode(SeatCommand.ChangeUser command) {
        return encode(command.change()).setUserId(command.user().value()).build();
    }

    private static ChangeUser.Builder encode(UserChange change) {
        var encoded = ChangeUser.newBuilder().setForgive(change.forgive()).setUnlink(change.unlink());
        change.name().ifPresent(encoded::setName);
        change.role().ifPresent(role -> encoded.setStaff(role == Role.STAFF).setOperator(role == Role.OPERATOR));
        NamedFieldCodec.write(change.texts(), encoded);
        NamedFieldCodec.write(change.flags(), encoded);
        change.studentId().ifPresent(encoded::setStudentId);
        change.assignment().ifPresent(assignment -> encoded.setBranches(encode(assignment)));
        return encoded;
    }

    static SeatCommand decode(ChangeUser command) {
        return new SeatCommand.ChangeUser(new UserId(command.getUserId()), change(command));
    }

    private static UserChange change(ChangeUser change) {
        return new UserChange(
                change.hasName() ? Optional.of(change.getName()) : Optional.empty(),
                change.hasStaff() ? Optional.of(Role.of(change.getStaff(), change.getOperator())) : Optional.empty(),
                NamedFieldCodec.read(ProfileField.values(), change),
                NamedFieldCodec.flags(change),
                change.getForgive(),
                change.hasBranches() ? Optional.of(decode(change.getBranches())) : Optional.empty(),
                change.hasStudentId() ? Optional.of(change.getStudentId()) : Optional.empty(),
                change.getUnlink());
    }

    static LinkPerson encode(SeatCommand.LinkPerson command) {
        return LinkPerson.newBuilder()
                .setIdentity(encode(command.identity()))
                .setStudentId(command.studentId())
                .setName(command.name())
                .setTold(encode(command.told()))
                .setProof(command.proof())
                .build();
    }

    static SeatCommand decode(LinkPerson command) {
        return new SeatCommand.LinkPerson(
                decode(command.getIdentity()),
                command.getStudentId(),
                command.getName(),
                change(command.getTold()),
                command.getProof());
    }

    static ChooseMessages encode(SeatCommand.ChooseMessages command) {
        var encoded = ChooseMessages.newBuilder()
                .setUserId(command.user().value())
                .setWithoutPassword(command.withoutPassword());
        command.pageLanguage().ifPresent(encoded::setPageLanguage);
        NamedFieldCodec.write(command.texts(), encoded);
        return encoded.build();
    }

    static SeatCommand decode(ChooseMessages command) {
        return new SeatCommand.ChooseMessages(
                new UserId(command.getUserId()),
                NamedFieldCodec.read(ProfileField.WRITING, command),
                command.getWithoutPassword(),
                command.hasPageLanguage() ? Optional.of(command.getPageLanguage()) : Optional.empty());
    }

    static MarkAddress encode(SeatCommand.MarkAddress command) {
        return MarkAddress.newBuilder()
                .setUserId(command.user().value())
                .setEmail(command.email())
                .setBounces(command.bounces())
                .build();
    }

    static SeatCommand decode(MarkAddress command) {
        return new SeatCommand.MarkAddress(new UserId(command.getUserId()), command.getEmail(), command.getBounces());
    }

    static SetCode encode(SeatCommand.SetCode command) {
        return SetCode.newBuilder()
                .setUserId(command.user().value())
                .setCodeHash(command.codeHash())
                .setDays(command.days())
                .build();
    }

    static SeatCommand decode(SetCode command) {
        return new SeatCommand.SetCode(new UserId(command.getUserId()), command.getCodeHash(), command.getDays());
    }

    static ImportUsers encode(SeatCommand.ImportUsers command) {
        var list = ImportUsers.newBuilder().setCodeDays(command.codeDays());
        command.users()
                .forEach(row -> list.addUsers(ImportedUser.newBuilder()
                        .setStudentId(row.studentId())
                        .setChange(encode(row.change()))
                        .setCodeHash(row.codeHash())));
        return list.build();
    }

    static SeatCommand decode(ImportUsers command) {
        return new SeatCommand.ImportUsers(
                command.getUsersList().stream()
                        .map(row ->
                                new SeatCommand.UserRow(row.getStudentId(), change(row.getChange()), row.getCodeHash()))
                        .toList(),
                command.getCodeDays());
    }

    static SeatCommand decode(SetTerms command) {
        return new PrivacyCommand.SetTerms(
                command.getText(),
                command.getUrl(),
                command.getCorrection(),
                new TreeMap<>(command.getTranslationsMap()));
    }

    static SeatCommand decode(AcceptTranslatedTerms command) {
        return new PrivacyCommand.AcceptTerms(command.getVersion(), command.getLanguage());
    }

    static SeatCommand decode(EndSession command) {
        return new PrivacyCommand.EndSession(
                new UserId(command.getUserId()),
                Micros.toInstant(command.getSignIn()),
                ValueCodec.optional(command.hasUntil(), command.getUntil()));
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
