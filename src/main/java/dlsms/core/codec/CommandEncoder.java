package dlsms.core.codec;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.seat.Cluster;
import dlsms.core.seat.Webhook;
import dlsms.core.seat.command.AccountCommand;
import dlsms.core.seat.command.CredentialCommand;
import dlsms.core.seat.command.DrawCommand;
import dlsms.core.seat.command.ImportReservations;
import dlsms.core.seat.command.LendingCommand;
import dlsms.core.seat.command.MessagingCommand;
import dlsms.core.seat.command.NamesCommand;
import dlsms.core.seat.command.PartyCommand;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.command.PrivacyCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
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

    static void put(Command.Builder target, SeatCommand command) {
        switch (command) {
            case SeatCommand.InitializeCluster(Cluster cluster) -> target.setFound(ValueCodec.encodeFound(cluster));
            case SeatCommand.Register register -> target.setRegister(UserCodec.encode(register));
            case SeatCommand.AddSeat addSeat -> target.setAddSeat(SeatCodec.encode(addSeat));
            case SeatCommand.Reserve reserve -> target.setReserve(ReservationCodec.encode(reserve));
            case SeatCommand.CheckIn(ReservationId id, Optional<Proof> proof) ->
                target.setCheckIn(
                        CheckIn.newBuilder().setReservationId(id.value()).setProof(PresenceCodec.encode(proof)));
            case SeatCommand.Cancel(ReservationId id) ->
                target.setCancel(Cancel.newBuilder().setReservationId(id.value()));
            case SeatCommand.JoinWaitlist join -> target.setJoinWaitlist(WaitlistCodec.encode(join));
            case SeatCommand.LeaveWaitlist(WaitlistId id) ->
                target.setLeaveWaitlist(LeaveWaitlist.newBuilder().setWaitlistId(id.value()));
            case SeatCommand.Notify(SeatId seat, String message) ->
                target.setNotify(Notify.newBuilder().setSeatId(seat.value()).setMessage(message));
            case SeatCommand.Operation(String text, String sourceId) ->
                target.setOperation(Operation.newBuilder().setText(text).setSourceId(sourceId));
            case SeatCommand.Tick() -> target.setTick(Tick.getDefaultInstance());
            case SeatCommand.SetRetention(int days) ->
                target.setSetRetention(SetRetention.newBuilder().setDays(days));
            case SeatCommand.DropHistory() -> target.setDropHistory(DropHistory.getDefaultInstance());
            case SeatCommand.RaiseLevel(Level level, long asOf) ->
                target.setRaiseLevel(
                        RaiseLevel.newBuilder().setLevel(level.number()).setAsOf(asOf));
            case SeatCommand.ChangeEnd change -> target.setChangeEnd(ReservationCodec.encode(change));
            case SeatCommand.EndSeatReport end -> target.setEndSeatReport(SeatCodec.encode(end));
            case SeatCommand.ReportProblem report -> target.setReportProblem(ReservationCodec.encode(report));
            case SeatCommand.Undo undo -> target.setUndo(ReservationCodec.encode(undo));
            case SeatCommand.Move move -> target.setMove(ReservationCodec.encode(move));
            case SeatCommand.ReserveSeveral several -> target.setReserveSeveral(ReservationCodec.encode(several));
            case SeatCommand.SetTimeBack(Instant now) ->
                target.setSetTimeBack(SetTimeBack.newBuilder().setNow(Micros.of(now)));
            case SeatCommand.SitDown sitDown -> target.setSitDown(ReservationCodec.encode(sitDown));
            case SeatCommand.StepAway(ReservationId id) ->
                target.setStepAway(StepAway.newBuilder().setReservationId(id.value()));
            case SeatCommand.End(ReservationId id) ->
                target.setEnd(End.newBuilder().setReservationId(id.value()));
            case SeatCommand.ChangeSeat change -> target.setChangeSeat(SeatCodec.encode(change));
            case SeatCommand.ImportSeats seats -> target.setImportSeats(SeatCodec.encode(seats));
            case SeatCommand.EraseUser(UserId user) ->
                target.setEraseUser(EraseUser.newBuilder().setUserId(user.value()));
            case SeatCommand.LinkPerson link -> target.setLinkPerson(UserCodec.encode(link));
            case MessagingCommand.QueueMessages queue -> target.setQueueMessages(MessageCodec.encode(queue));
            case MessagingCommand.SettleMessages settle -> target.setSettleMessages(MessageCodec.encode(settle));
            case MessagingCommand.SetWebhook(Webhook webhook) -> target.setSetWebhook(MessageCodec.encode(webhook));
            case MessagingCommand.RemoveWebhook(String name) ->
                target.setRemoveWebhook(RemoveWebhook.newBuilder().setName(name));
            case NamesCommand names -> NamesCodec.put(target, names);
            case SeatCommand.ChooseMessages choose -> target.setChooseMessages(UserCodec.encode(choose));
            case SeatCommand.MarkAddress mark -> target.setMarkAddress(UserCodec.encode(mark));
            case SeatCommand.Subscribe subscribe -> target.setSubscribe(SubscriptionCodec.encode(subscribe));
            case PresenceCommand presence -> PresenceCodec.put(target, presence);
            case PartyCommand party -> PartyCodec.put(target, party);
            case ImportReservations list -> target.setImportReservations(ReservationCodec.encode(list));
            case PrivacyCommand privacy -> UserCodec.put(target, privacy);
            case CredentialCommand credential -> CredentialCodec.put(target, credential);
            case AccountCommand accounts -> AccountEndCodec.put(target, accounts);
            case SeatCommand.ReserveAny any -> target.setReserveAny(WishCodec.encode(any));
            case DrawCommand draw -> WishCodec.put(target, draw);
            case LendingCommand lending -> target.setLending(LendingCodec.encode(lending));
            case SeatCommand.SignOut(UserId user) ->
                target.setSignOut(SignOut.newBuilder().setUserId(user.value()));
            case SeatCommand.SetCode code -> target.setSetCode(UserCodec.encode(code));
            case SeatCommand.ImportUsers users -> target.setImportUsers(UserCodec.encode(users));
            case SeatCommand.SetPassword(UserId user, String hash, String proof) ->
                target.setSetPassword(SetPassword.newBuilder()
                        .setUserId(user.value())
                        .setPasswordHash(hash)
                        .setProof(proof));
            case SeatCommand.SetTexts set -> target.setSetTexts(OwnTextCodec.encode(set));
            case SeatCommand.SetPicture set -> target.setSetPicture(PictureCodec.encode(set));
            case SeatCommand.ChangePlace change -> target.setChangePlace(PlaceCodec.encode(change));
            case SeatCommand.SetBookingRules set -> target.setSetBookingRules(PlaceCodec.encode(set));
            case SeatCommand.ChangeUser change -> target.setChangeUser(UserCodec.encode(change));
            case SeatCommand.SetOpeningHours hours -> target.setSetOpeningHours(HoursCodec.encode(hours));
            case SeatCommand.RenewTimeZone(ZoneOffsets zone) -> target.setRenewTimeZone(HoursCodec.encode(zone));
        }
    }
}
