/* Checks a password at one LDAP or Active Directory server with a simple bind (RFC 4513). Nothing
 * is sent until TLS 1.2 or later has verified the server's certificate, and no referral is
 * followed. Each call has its own connection, so any thread may call. */
#pragma once
#include "base/buf.h"

enum { LDAP_HOST_SIZE = 256, LDAP_PORT_SIZE = 8 };

/* The settings for LDAP sign-in. The strings are borrowed, and "" if unset. Set either
 * `bind_name_pattern`, or the search_* settings to look the user up in the directory. In the
 * pattern and in the search filter, %s stands for the login name. */
struct ldap_settings {
    const char *root_certs_file; /* A PEM file of the trusted root certificates. */
    const char *bind_name_pattern;
    const char *search_base, *search_filter, *search_user;
    /* The file with the LDAP search account's password. It is reread at every login, so a new
     * password needs no restart. */
    const char *search_password_file;
    /* The time limit for checking one password, not counting the DNS lookup of the server. */
    int64_t     timeout_ms;
};
/* Validates the settings and the files that they name. Appends one line per error, which begins
 * with the name of the setting. */
enum gz_err ldap_settings_check(const struct ldap_settings *s, struct buf *defects);

struct ldap_server {
    char host[LDAP_HOST_SIZE], port[LDAP_PORT_SIZE];
    bool uses_start_tls;
};
/* Reads ldaps://HOST[:PORT], or ldap://HOST[:PORT] for StartTLS. GZ_MALFORMED: anything else. */
enum gz_err ldap_server_parse_url(const char *url, struct ldap_server *out);

/* ldap_login_verify_password and ldap_login_test_connection return GZ_BUSY if the server does not
 * answer, and GZ_IO if it cannot be used with these settings. *cause is then a constant sentence
 * for the operator, with the remedy. */

/* Checks a user's password at the server. Returns GZ_DENIED if the password is wrong or empty, the
 * name is not a login name, or the directory does not have exactly one such person. Returns
 * GZ_CONFLICT if the directory gives another reason, such as expiry; *cause then tells the person.
 */
enum gz_err ldap_login_verify_password(const struct ldap_settings *s,
                                       const struct ldap_server *server, const char *name,
                                       struct bytes password, const char **cause);
/* Tests the server and the settings by running those steps of a sign-in that need no user. */
enum gz_err ldap_login_test_connection(const struct ldap_settings *s,
                                       const struct ldap_server *server, const char **cause);
