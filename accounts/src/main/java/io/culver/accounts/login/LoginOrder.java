package io.culver.accounts.login;

import io.culver.model.LoginName;
import java.net.InetAddress;

/** Decides whose password is checked first while there are more logins than can be hashed. */
public interface LoginOrder {
    /** The position of a login: lower ones are first, and equal ones in order of their arrival. */
    int position(LoginName user, InetAddress client);
}
