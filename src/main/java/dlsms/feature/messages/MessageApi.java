package dlsms.feature.messages;

import com.google.protobuf.Empty;
import dlsms.core.model.MessageDefaults;
import dlsms.core.model.MessagePreferences;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.ProfileField;
import dlsms.core.model.PushSubscription;
import dlsms.core.model.User;
import dlsms.core.model.state.Revisions;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.UserId;
import dlsms.feature.account.Access;
import dlsms.feature.account.Accounts;
import dlsms.feature.account.SignInFlow;
import dlsms.feature.messages.delivery.MessageExamples;
import dlsms.feature.messages.links.LinkedActions;
import dlsms.feature.messages.push.PushSubscriptions;
import dlsms.service.Call;
import dlsms.service.Inputs;
import dlsms.service.grpc.CallContext;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.ActionLink;
import dlsms.wire.v1.AddPushSubscriptionRequest;
import dlsms.wire.v1.ConfirmEmailRequest;
import dlsms.wire.v1.GetActionLinkRequest;
import dlsms.wire.v1.GetMessageDefaultsRequest;
import dlsms.wire.v1.GetMessageSettingsRequest;
import dlsms.wire.v1.ListMessageExamplesRequest;
import dlsms.wire.v1.ListMessageExamplesResponse;
import dlsms.wire.v1.MessageChoice;
import dlsms.wire.v1.MessageExample;
import dlsms.wire.v1.MessageServiceGrpc;
import dlsms.wire.v1.MessageSettings;
import dlsms.wire.v1.RemovePushSubscriptionRequest;
import dlsms.wire.v1.ResumeMailRequest;
import dlsms.wire.v1.SendEmailCodeRequest;
import dlsms.wire.v1.SendTestNotificationRequest;
import dlsms.wire.v1.SetMessageDefaultsRequest;
import dlsms.wire.v1.UpdateMessageSettingsRequest;
import dlsms.wire.v1.UseActionLinkRequest;
import io.grpc.stub.StreamObserver;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Implements the gRPC service dlsms.v1.MessageService. */
public final class MessageApi extends MessageServiceGrpc.MessageServiceImplBase {

    private final dlsms.feature.messages.MessageSettings settings;
    private final PushSubscriptions subscriptions;
    private final LinkedActions links;
    private final MessageExamples examples;
    private final Accounts accounts;
    private final SignInFlow signInFlow;

    public MessageApi(
            dlsms.feature.messages.MessageSettings settings,
            PushSubscriptions subscriptions,
            LinkedActions links,
            MessageExamples examples,
            Access access) {
        this.settings = settings;
        this.subscriptions = subscriptions;
        this.links = links;
        this.examples = examples;
        this.accounts = access.accounts();
        this.signInFlow = access.logIns();
    }

    @Override
    public void getMessageSettings(GetMessageSettingsRequest request, StreamObserver<MessageSettings> to) {
        sendSettings(to, incoming -> accounts.lookUp(incoming.read(), request.getUser()));
    }

    @Override
    public void updateMessageSettings(UpdateMessageSettingsRequest request, StreamObserver<MessageSettings> to) {
        Optional<String> language = request.hasLanguage() ? Optional.of(request.getLanguage()) : Optional.empty();
        Optional<String> pageLanguage =
                request.hasPageLanguage() ? Optional.of(request.getPageLanguage()) : Optional.empty();
        sendSettings(to, incoming -> {
            var choices = parseChoices(request.getChoicesList());
            UserId user = accounts.resolve(incoming.read(), request.getUser());
            return settings.update(incoming.call(""), user, language, pageLanguage, choices);
        });
    }

    private static Map<MessagePreferences.Group, Set<MessageChannel>> parseChoices(List<MessageChoice> choices) {
        Map<MessagePreferences.Group, Set<MessageChannel>> channelsByTopic =
                new EnumMap<>(MessagePreferences.Group.class);
        for (MessageChoice choice : choices) {
            if (choice.getTopic() == MessageChoice.Topic.UNRECOGNIZED || choice.getTopicValue() == 0) {
                throw Inputs.badValue("choices", "a choice needs a topic");
            }
            Set<MessageChannel> channels = EnumSet.noneOf(MessageChannel.class);
            if (choice.getMail()) {
                channels.add(MessageChannel.MAIL);
            }
            if (choice.getPhone()) {
                channels.add(MessageChannel.PHONE);
            }
            if (channelsByTopic.put(
                            MessagePreferences.Group.valueOf(choice.getTopic().name()), channels)
                    != null) {
                throw Inputs.badValue("choices", "there are two choices for " + choice.getTopic());
            }
        }
        return channelsByTopic;
    }

    @Override
    public void sendEmailCode(SendEmailCodeRequest request, StreamObserver<Empty> to) {
        Replies.send(to, incoming -> {
            UserId user = accounts.resolve(incoming.read(), request.getUser());
            settings.sendCode(incoming.read(), user, request.getEmail());
            return Empty.getDefaultInstance();
        });
    }

    @Override
    public void confirmEmail(ConfirmEmailRequest request, StreamObserver<MessageSettings> to) {
        sendSettings(to, incoming -> {
            UserId user = accounts.resolve(incoming.read(), request.getUser());
            boolean knowsPassword =
                    signInFlow.checkOwnPassword(incoming.read(), incoming.origin(), request.getPassword());
            return settings.confirmEmail(incoming.call(""), user, request.getEmail(), request.getCode(), knowsPassword);
        });
    }

    @Override
    public void resumeMail(ResumeMailRequest request, StreamObserver<MessageSettings> to) {
        sendSettings(to, incoming -> {
            UserId user = accounts.resolve(incoming.read(), request.getUser());
            return settings.resumeMail(incoming.call(""), accounts.get(incoming.read(), user));
        });
    }

    /** Responds with the settings of the user that {@code work} returns, completed by the library's defaults. */
    private void sendSettings(StreamObserver<MessageSettings> to, Function<CallContext, User> work) {
        Replies.send(to, incoming -> {
            MessageDefaults defaults = settings.defaults(incoming.read());
            return toMessage(work.apply(incoming), defaults);
        });
    }

    private MessageSettings toMessage(User user, MessageDefaults defaults) {
        var message = MessageSettings.newBuilder()
                .setEmail(user.details().profile().get(ProfileField.EMAIL))
                .setLanguage(user.details().profile().get(ProfileField.LANGUAGE))
                .setSendsMail(settings.sendsMail())
                .setPushKey(subscriptions.publicKey());
        user.details().profile().bouncedAt().map(Convert::timestamp).ifPresent(message::setEmailBounceTime);
        return message.addAllChoices(toChoices(group -> MessagePreferences.channelsFor(user, group, defaults)))
                .build();
    }

    private static List<MessageChoice> toChoices(Function<MessagePreferences.Group, Set<MessageChannel>> channelsOf) {
        return Stream.of(MessagePreferences.Group.values())
                .map(group -> MessageChoice.newBuilder()
                        .setTopic(MessageChoice.Topic.valueOf(group.name()))
                        .setMail(channelsOf.apply(group).contains(MessageChannel.MAIL))
                        .setPhone(channelsOf.apply(group).contains(MessageChannel.PHONE))
                        .build())
                .toList();
    }

    @Override
    public void getMessageDefaults(
            GetMessageDefaultsRequest request, StreamObserver<dlsms.wire.v1.MessageDefaults> to) {
        Replies.send(to, incoming -> {
            PlaceDetails library = settings.library(incoming.read());
            return toDefaultsMessage(MessageDefaults.of(library)).toBuilder()
                    .setRevision(Revisions.ofPlace(library))
                    .build();
        });
    }

    @Override
    public void setMessageDefaults(
            SetMessageDefaultsRequest request, StreamObserver<dlsms.wire.v1.MessageDefaults> to) {
        Replies.send(to, incoming -> {
            var choices = parseChoices(request.getChoicesList());
            Call call = incoming.callWithInputHash(request).withExpectedRevision(request.getExpectedRevision());
            Optional<Integer> earlyReminderHours =
                    request.hasEarlyReminderHours() ? Optional.of(request.getEarlyReminderHours()) : Optional.empty();
            return toDefaultsMessage(settings.setDefaults(call, choices, earlyReminderHours));
        });
    }

    private dlsms.wire.v1.MessageDefaults toDefaultsMessage(MessageDefaults defaults) {
        return dlsms.wire.v1.MessageDefaults.newBuilder()
                .addAllChoices(toChoices(defaults::channelsFor))
                .setEarlyReminderHours(defaults.earlyReminderHours())
                .setSendsMail(settings.sendsMail())
                .setSendsPush(subscriptions.isEnabled())
                .build();
    }

    @Override
    public void listMessageExamples(
            ListMessageExamplesRequest request, StreamObserver<ListMessageExamplesResponse> to) {
        Replies.send(to, incoming -> {
            List<MessageExamples.Example> all =
                    examples.list(incoming.read(), request.getBranch(), request.getLanguage());
            return ListMessageExamplesResponse.newBuilder()
                    .addAllExamples(all.stream().map(MessageApi::toExample).toList())
                    .build();
        });
    }

    private static MessageExample toExample(MessageExamples.Example example) {
        return MessageExample.newBuilder()
                .setTopic(MessageChoice.Topic.valueOf(example.topic().name()))
                .setSubject(example.text().subject())
                .setAdvice(example.text().advice())
                .setNextStep(example.text().nextStep())
                .addAllDetails(example.text().details())
                .addAllLinkLabels(example.linkLabels())
                .addAllOwnParagraph(example.text().customParagraph())
                .build();
    }

    @Override
    public void addPushSubscription(AddPushSubscriptionRequest request, StreamObserver<Empty> to) {
        var keys = new PushSubscription.Keys(request.getP256Dh(), request.getAuth());
        runForUser(request.getUser(), to, (call, user) -> subscriptions.add(call, user, request.getEndpoint(), keys));
    }

    @Override
    public void removePushSubscription(RemovePushSubscriptionRequest request, StreamObserver<Empty> to) {
        runForUser(request.getUser(), to, (call, user) -> subscriptions.remove(call, user, request.getEndpoint()));
    }

    @Override
    public void sendTestNotification(SendTestNotificationRequest request, StreamObserver<Empty> to) {
        runForUser(request.getUser(), to, subscriptions::sendTest);
    }

    private void runForUser(String account, StreamObserver<Empty> to, BiConsumer<Call, UserId> work) {
        Replies.send(to, incoming -> {
            UserId user = accounts.resolve(incoming.read(), account);
            work.accept(incoming.call(""), user);
            return Empty.getDefaultInstance();
        });
    }

    @Override
    public void getActionLink(GetActionLinkRequest request, StreamObserver<ActionLink> to) {
        Replies.send(to, incoming -> LinkProtos.of(links.preview(incoming.read(), request.getLink())));
    }

    @Override
    public void useActionLink(UseActionLinkRequest request, StreamObserver<ActionLink> to) {
        Replies.send(to, incoming -> LinkProtos.of(links.perform(incoming.call(""), request.getLink())));
    }
}
