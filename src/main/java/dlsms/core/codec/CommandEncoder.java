package dlsms.core.codec;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.Cluster;
import dlsms.core.model.Webhook;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.CredentialCommand;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.ImportReservations;
import dlsms.core.model.command.LendingCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.command.OwnFeatureCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.PrivacyCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.wire.command.Cancel;
import dlsms.wire.command.CheckIn;
import dlsms.wire.command.Command;
import dlsms.wire.command.DropHistory;
import dlsms.wire.command.End;
import dlsms.wire.command.EraseUser;
import dlsms.wire.command.LeaveWaitlist;
import dlsms.wire.command.Notify;
import dlsms.wire.command.Operation;
import dlsms.wire.command.RaiseLevel;
import dlsms.wire.command.RemoveWebhook;
import dlsms.wire.command.SetPassword;
import dlsms.wire.command.SetRetention;
import dlsms.wire.command.SetTimeBack;
import dlsms.wire.command.SignOut;
import dlsms.wire.command.StepAway;
import dlsms.wire.command.Tick;
import java.time.Instant;
import java.util.Optional;

/** Encodes the body of a command for the log. */
final class CommandEncoder {

    private CommandEncoder() {}

    static void put(Command.Builder target, LibraryCommand command) {
        switch (command) {
            case LibraryCommand.InitializeCluster(Cluster cluster) ->
                target.setFound(ValueCodec.encodeClusterIdentity(cluster));
            case LibraryCommand.Register register -> target.setRegister(UserCodec.encode(register));
            case LibraryCommand.AddSeat addSeat -> target.setAddSeat(SeatCodec.encode(addSeat));
            case LibraryCommand.Reserve reserve -> target.setReserve(ReservationCodec.encode(reserve));
            case LibraryCommand.CheckIn(ReservationId id, Optional<Proof> proof) ->
                target.setCheckIn(
                        CheckIn.newBuilder().setReservationId(id.value()).setProof(PresenceCodec.encode(proof)));
            case LibraryCommand.Cancel(ReservationId id) ->
                target.setCancel(Cancel.newBuilder().setReservationId(id.value()));
            case LibraryCommand.JoinWaitlist join -> target.setJoinWaitlist(WaitlistCodec.encode(join));
            case LibraryCommand.LeaveWaitlist(WaitlistId id) ->
                target.setLeaveWaitlist(LeaveWaitlist.newBuilder().setWaitlistId(id.value()));
            case LibraryCommand.Notify(SeatId seat, String message) ->
                target.setNotify(Notify.newBuilder().setSeatId(seat.value()).setMessage(message));
            case LibraryCommand.Operation(String text, String sourceId) ->
                target.setOperation(Operation.newBuilder().setText(text).setSourceId(sourceId));
            case LibraryCommand.Tick() -> target.setTick(Tick.getDefaultInstance());
            case LibraryCommand.SetRetention(int days) ->
                target.setSetRetention(SetRetention.newBuilder().setDays(days));
            case LibraryCommand.DropHistory() -> target.setDropHistory(DropHistory.getDefaultInstance());
            case LibraryCommand.RaiseLevel(Level level, long asOf) ->
                target.setRaiseLevel(
                        RaiseLevel.newBuilder().setLevel(level.number()).setAsOf(asOf));
            case LibraryCommand.ChangeEnd change -> target.setChangeEnd(ReservationCodec.encode(change));
            case LibraryCommand.EndSeatReport end -> target.setEndSeatReport(SeatCodec.encode(end));
            case LibraryCommand.ReportProblem report -> target.setReportProblem(ReservationCodec.encode(report));
            case LibraryCommand.Undo undo -> target.setUndo(ReservationCodec.encode(undo));
            case LibraryCommand.Move move -> target.setMove(ReservationCodec.encode(move));
            case LibraryCommand.ReserveSeveral several -> target.setReserveSeveral(ReservationCodec.encode(several));
            case LibraryCommand.SetTimeBack(Instant now) ->
                target.setSetTimeBack(SetTimeBack.newBuilder().setNow(Micros.of(now)));
            case LibraryCommand.SitDown sitDown -> target.setSitDown(ReservationCodec.encode(sitDown));
            case LibraryCommand.StepAway(ReservationId id) ->
                target.setStepAway(StepAway.newBuilder().setReservationId(id.value()));
            case LibraryCommand.End(ReservationId id) ->
                target.setEnd(End.newBuilder().setReservationId(id.value()));
            case LibraryCommand.ChangeSeat change -> target.setChangeSeat(SeatCodec.encode(change));
            case LibraryCommand.ImportSeats seats -> target.setImportSeats(SeatCodec.encode(seats));
            case LibraryCommand.EraseUser(UserId user) ->
                target.setEraseUser(EraseUser.newBuilder().setUserId(user.value()));
            case LibraryCommand.LinkPerson link -> target.setLinkPerson(UserCodec.encode(link));
            case MessagingCommand.QueueMessages queue -> target.setQueueMessages(MessageCodec.encode(queue));
            case MessagingCommand.SettleMessages settle -> target.setSettleMessages(MessageCodec.encode(settle));
            case MessagingCommand.SetWebhook(Webhook webhook) -> target.setSetWebhook(MessageCodec.encode(webhook));
            case MessagingCommand.RemoveWebhook(String name) ->
                target.setRemoveWebhook(RemoveWebhook.newBuilder().setName(name));
            case NameRetentionCommand names -> NameRetentionCodec.put(target, names);
            case LibraryCommand.ChooseMessages choose -> target.setChooseMessages(UserCodec.encode(choose));
            case LibraryCommand.MarkAddress mark -> target.setMarkAddress(UserCodec.encode(mark));
            case LibraryCommand.Subscribe subscribe -> target.setSubscribe(SubscriptionCodec.encode(subscribe));
            case PresenceCommand presence -> PresenceCodec.put(target, presence);
            case PartyCommand party -> PartyCodec.put(target, party);
            case ImportReservations list -> target.setImportReservations(ReservationCodec.encode(list));
            case ChangeReservations list -> target.setChangeReservations(ChangeListCodec.encode(list));
            case PrivacyCommand privacy -> UserCodec.put(target, privacy);
            case CredentialCommand credential -> CredentialCodec.put(target, credential);
            case AccountCommand accounts -> AccountExpiryCodec.put(target, accounts);
            case LibraryCommand.ReserveAny any -> target.setReserveAny(SeatCriteriaCodec.encode(any));
            case DrawCommand draw -> SeatCriteriaCodec.put(target, draw);
            case LendingCommand lending -> target.setLending(LendingCommandCodec.encode(lending));
            case LibraryCommand.SignOut(UserId user) ->
                target.setSignOut(SignOut.newBuilder().setUserId(user.value()));
            case LibraryCommand.SetCode code -> target.setSetCode(UserCodec.encode(code));
            case LibraryCommand.ImportUsers users -> target.setImportUsers(UserCodec.encode(users));
            case LibraryCommand.SetPassword(UserId user, String hash, String proof) ->
                target.setSetPassword(SetPassword.newBuilder()
                        .setUserId(user.value())
                        .setPasswordHash(hash)
                        .setProof(proof));
            case LibraryCommand.IfUnchanged guarded ->
                put(target.setExpectedRevision(guarded.revision()), guarded.command());
            case LibraryCommand.SetTexts set -> target.setSetTexts(CustomTextCodec.encode(set));
            case OwnFeatureCommand.SetSeatFeature set -> target.setSetSeatFeature(SeatCodec.encode(set));
            case OwnFeatureCommand.RemoveSeatFeature remove ->
                target.setRemoveSeatFeature(remove.feature().storedName());
            case LibraryCommand.SetPicture set -> target.setSetPicture(PictureCodec.encode(set));
            case LibraryCommand.ChangePlace change -> target.setChangePlace(PlaceCodec.encode(change));
            case LibraryCommand.SetBookingRules set -> target.setSetBookingRules(PlaceCodec.encode(set));
            case LibraryCommand.ChangeUser change -> target.setChangeUser(UserCodec.encode(change));
            case LibraryCommand.SetOpeningHours hours -> target.setSetOpeningHours(HoursCodec.encode(hours));
            case LibraryCommand.RenewTimeZone(ZoneOffsets zone) -> target.setRenewTimeZone(HoursCodec.encode(zone));
        }
    }
}
