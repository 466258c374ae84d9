package dlsms.feature.messages;

import static dlsms.service.UseCaseCalls.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.ProfileField;
import dlsms.core.model.User;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.feature.messages.mail.EmailCodeSender;
import dlsms.feature.messages.push.PushSubscriptions;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.TestNode;
import dlsms.service.UseCaseCalls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MessageLimitsTest {

    private static final UserId ALICE = new UserId(1);
    private static final String ADDRESS = "alice@uni.example";

    private TestNode one;
    private MessageSettings settings;
    private volatile String lastCode = "";

    @BeforeEach
    void start(@TempDir Path folder) {
        one = TestNode.withSampleData(folder);
        settings = new MessageSettings(one.gateway, Optional.of(new EmailCodeSender() {
            @Override
            public void send(User recipient, String email, String code) {
                lastCode = code;
            }

            @Override
            public void sendToOwner(User owner, String textKey, Map<String, String> values) {}
        }));
    }

    @AfterEach
    void stop() {
        one.close();
    }

    @Test
    void concurrentRequestsForCodesStayWithinTheLimit() {
        assertThat(countAccepted(() -> settings.sendCode(callBy(ALICE), ALICE, ADDRESS)))
                .isEqualTo(5);
    }

    @Test
    void concurrentTestNotificationsStayWithinTheLimit() {
        var subscriptions = new PushSubscriptions(one.gateway, Optional.of(new RecordingNotificationSender()));

        assertThat(countAccepted(() -> subscriptions.sendTest(callBy(ALICE), ALICE)))
                .isEqualTo(5);
    }

    @Test
    void wrongCodesFromAnotherUserDoNotCountAgainstTheOwner() {
        settings.sendCode(callBy(ALICE), ALICE, ADDRESS);
        for (int attempt = 0; attempt < 20; attempt++) {
            assertThat(failure(() -> settings.confirmEmail(callBy(new UserId(2)), ALICE, ADDRESS, "wrong", false)))
                    .asString()
                    .contains("NOT_ALLOWED");
        }

        User alice = settings.confirmEmail(callBy(ALICE), ALICE, ADDRESS, lastCode, false);

        assertThat(alice.details().profile().get(ProfileField.EMAIL)).isEqualTo(ADDRESS);
    }

    private static long countAccepted(Runnable request) {
        List<CompletableFuture<Boolean>> answers = Stream.generate(() -> UseCaseCalls.start(() -> isAccepted(request)))
                .limit(50)
                .toList();
        return answers.stream().filter(Blocking::await).count();
    }

    private static boolean isAccepted(Runnable request) {
        try {
            request.run();
            return true;
        } catch (FailureException e) {
            assertThat(e.failure()).isInstanceOf(Failure.Busy.class);
            return false;
        }
    }

    private static Call callBy(UserId user) {
        return new Call(new Actor(user, Role.STUDENT, "Name"), "", Duration.ofMinutes(1), Call.Freshness.LINEARIZABLE);
    }
}
