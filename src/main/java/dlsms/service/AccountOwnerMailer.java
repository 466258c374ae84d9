package dlsms.service;

import dlsms.core.model.User;

/** Emails the owner of an account in the background, about a change that an intruder may have made. */
@FunctionalInterface
public interface AccountOwnerMailer {

    AccountOwnerMailer NONE = (owner, textKey) -> {};

    /** @param textKey the key of the text in the language files */
    void send(User owner, String textKey);
}
