#include "api/page_session.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "host/host.h"

/* What a cookie has in hex. */
struct ticket {
    uint8_t slot[2], secret[PAGE_SECRET_SIZE];
};
struct slot {
    uint8_t             secret[PAGE_SECRET_SIZE];
    int64_t             begun_s, seen_s; /* 0: free */
    struct page_session session;
};
struct page_sessions {
    pthread_mutex_t lock;
    int64_t         idle_s, whole_s;
    struct slot     slots[PAGE_SESSIONS_MAX];
};

enum gz_err page_sessions_new(struct page_sessions **out)
{
    struct page_sessions *s = calloc(1, sizeof *s);
    if (s == NULL) return GZ_MEMORY;
    (void)pthread_mutex_init(&s->lock, NULL);
    page_sessions_limit(s, PAGE_IDLE_S_MAX, PAGE_WHOLE_S_MAX);
    *out = s;
    return GZ_OK;
}

void page_sessions_limit(struct page_sessions *s, int64_t idle_s, int64_t whole_s)
{
    s->idle_s = idle_s;
    s->whole_s = whole_s;
}

void page_sessions_free(struct page_sessions **s)
{
    if (*s == NULL) return;
    (void)pthread_mutex_destroy(&(*s)->lock);
    explicit_bzero(*s, sizeof **s);
    free(*s);
    *s = NULL;
}

void page_session_begin(struct page_sessions *s, int64_t who, struct time now,
                        char cookie[PAGE_COOKIE_SIZE], struct page_session *out)
{
    uint8_t     csrf[PAGE_SECRET_SIZE];
    struct slot x = {.begun_s = now.s, .seen_s = now.s, .session = {.who = who}};
    random_bytes(x.secret, sizeof x.secret);
    random_bytes(csrf, sizeof csrf);
    text_to_hex((struct bytes){csrf, sizeof csrf}, x.session.csrf);
    pthread_mutex_lock(&s->lock);
    size_t at = 0;
    for (size_t i = 1; i < PAGE_SESSIONS_MAX; i++)
        if (s->slots[i].seen_s < s->slots[at].seen_s) at = i;
    s->slots[at] = x;
    pthread_mutex_unlock(&s->lock);
    struct ticket t = {.slot = {(uint8_t)(at >> 8), (uint8_t)at}};
    memcpy(t.secret, x.secret, sizeof t.secret);
    text_to_hex((struct bytes){(const uint8_t *)&t, sizeof t}, cookie);
    *out = x.session;
}

/* Without a hint in its time at how much of the secret was right. */
static bool is_secret(const uint8_t a[PAGE_SECRET_SIZE], const uint8_t b[PAGE_SECRET_SIZE])
{
    uint8_t difference = 0;
    for (size_t i = 0; i < PAGE_SECRET_SIZE; i++) difference |= a[i] ^ b[i];
    return difference == 0;
}

/* Under the lock; NULL: no such session. */
static struct slot *find_slot(struct page_sessions *s, struct bytes cookie)
{
    struct ticket t;
    if (text_from_hex(cookie, (uint8_t *)&t, sizeof t) != GZ_OK) return NULL;
    const size_t at = (size_t)t.slot[0] << 8 | t.slot[1];
    if (at >= PAGE_SESSIONS_MAX) return NULL;
    struct slot *x = &s->slots[at];
    return x->begun_s != 0 && is_secret(t.secret, x->secret) ? x : NULL;
}

static enum gz_err find_open(struct page_sessions *s, struct bytes cookie, struct time now,
                             int64_t seen_s, struct page_session *out)
{
    pthread_mutex_lock(&s->lock);
    struct slot *x = find_slot(s, cookie);
    const bool   is_open =
        x != NULL && now.s - x->seen_s < s->idle_s && now.s - x->begun_s < s->whole_s;
    if (is_open) {
        if (seen_s > x->seen_s) x->seen_s = seen_s;
        *out = x->session;
    }
    pthread_mutex_unlock(&s->lock);
    return is_open ? GZ_OK : GZ_MISSING;
}

enum gz_err page_session_find(struct page_sessions *s, struct bytes cookie, struct time now,
                              struct page_session *out)
{
    return find_open(s, cookie, now, now.s, out);
}

enum gz_err page_session_look(struct page_sessions *s, struct bytes cookie, struct time now,
                              struct page_session *out)
{
    return find_open(s, cookie, now, 0, out);
}

void page_session_end(struct page_sessions *s, struct bytes cookie)
{
    pthread_mutex_lock(&s->lock);
    struct slot *x = find_slot(s, cookie);
    if (x != NULL) *x = (struct slot){0};
    pthread_mutex_unlock(&s->lock);
}
