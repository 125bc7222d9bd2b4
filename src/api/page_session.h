/* Who is signed in at the pages of a listener. In memory: a process that starts anew asks everybody
 * to sign in. */
#pragma once
#include "base/err.h"
#include "base/time.h"

enum {
    PAGE_SESSIONS_MAX = 16384, /* a further one ends the one that was idle the longest */
    PAGE_SECRET_SIZE = 32,
    PAGE_COOKIE_SIZE = 2 * (2 + PAGE_SECRET_SIZE) + 1, /* with the NUL */
    PAGE_IDLE_S_MAX = 30 * 60,
    PAGE_WHOLE_S_MAX = 12 * 3600,
};

struct page_session {
    int64_t who;                            /* of the account */
    char    csrf[2 * PAGE_SECRET_SIZE + 1]; /* what the page says with each act, which no other site
                                               can know */
};
struct page_sessions;
enum gz_err page_sessions_new(struct page_sessions **out);
/* Replaces the limits above, before the first session begins. */
void        page_sessions_limit(struct page_sessions *s, int64_t idle_s, int64_t whole_s);
void        page_sessions_free(struct page_sessions **s);
/* cookie: the value that names it. */
void        page_session_begin(struct page_sessions *s, int64_t who, struct time now,
                               char cookie[PAGE_COOKIE_SIZE], struct page_session *out);
/* GZ_MISSING: no such session, or it is over. */
enum gz_err page_session_find(struct page_sessions *s, struct bytes cookie, struct time now,
                              struct page_session *out);
/* The same for a page that asks by itself: nobody is less idle by it. */
enum gz_err page_session_look(struct page_sessions *s, struct bytes cookie, struct time now,
                              struct page_session *out);
void        page_session_end(struct page_sessions *s, struct bytes cookie);
