#include "app/court/case_system/feed_event.h"

#include <stdio.h>

#include "base/heap_cleanup.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "store/court/case_event_queue.h"

enum { NAME_HASH_SIZE = 5, FORMER_HASH_SIZE = 3 };

/* The mark's key is the platform's own, so that it outlasts a change of the case system's key. */
enum gz_err feed_event_init(struct feed_event *e, const struct court *c,
                            const struct case_system_config *s, const json_t *json)
{
    DEFER(json_unref) json_t *content =
        json_pack("[O?, O?, O?, O?]", case_system_get_field_by_platform_name(s, json, "ref"),
                  case_system_get_field_by_platform_name(s, json, "sort"),
                  case_system_get_field_by_platform_name(s, json, "at"),
                  case_system_get_field_by_platform_name(s, json, "says"));
    DEFER(free_secret_text) char *text = json_dumps(content, JSON_COMPACT | JSON_SORT_KEYS);
    if (text == NULL) return GZ_MEMORY;
    *e = (struct feed_event){
        case_system_answer_number(case_system_get_field_by_platform_name(s, json, "seq")),
        .json = json};
    vault_keyed_hash(c->records->identity, "case_event", bytes_str(text), e->mark.b);
    return GZ_OK;
}

enum gz_err feed_event_name(const struct case_system_config *s, const struct feed_event *e,
                            struct skipped_event *out)
{
    if (e->seq != 0) {
        out->after = e->seq - 1;
        (void)snprintf(out->name, sizeof out->name, "%llu", (unsigned long long)e->seq);
        return GZ_OK;
    }
    DEFER(json_unref) json_t *copy = json_deep_copy(e->json);
    (void)json_object_del(copy, case_system_translate_name(s, "fields", "seq"));
    DEFER(free_secret_text) char *text = json_dumps(copy, JSON_SORT_KEYS | JSON_ENCODE_ANY);
    if (text == NULL) return GZ_MEMORY;
    DEFER(hmac_fini) struct hmac m;
    hmac_init_suite(&m, SUITE_INTL, buf_bytes(&s->signing_secret));
    const struct hash content = hmac_of(&m, bytes_str(text));
    out->name[0] = 'x';
    text_to_hex((struct bytes){content.b, NAME_HASH_SIZE}, out->name + 1);
    return GZ_OK;
}

void feed_event_name_as_former(struct skipped_event *e, const struct hash *mark)
{
    const size_t n = strnlen(e->name, sizeof e->name - 2 * (size_t)FORMER_HASH_SIZE - 2);
    e->name[n] = '-';
    text_to_hex((struct bytes){mark->b, FORMER_HASH_SIZE}, e->name + n + 1);
}

static bool is_same_mark(const struct hash *a, const struct hash *b)
{
    return bytes_eq(BYTES_OF(a->b), BYTES_OF(b->b));
}

/* Whether the event was skipped before, so that only a person may have it entered. A closed task
 * does not cover a numbered event, because that person has not seen its new content. */
static enum gz_err is_left_to_person(struct db *db, const struct case_system_config *s,
                                     const struct feed_event *e, bool *out)
{
    struct skipped_event named = {0}, stored;
    TRY(feed_event_name(s, e, &named));
    const enum gz_err found = skipped_event_get(db, named.name, &stored);
    *out = false;
    if (found != GZ_OK) return found == GZ_MISSING ? GZ_OK : found;
    *out = stored.state == SKIPPED_CLOSED ? e->seq == 0 : stored.state != SKIPPED_PASSED;
    return GZ_OK;
}

enum gz_err feed_event_find_standing(struct db *db, const struct case_system_config *s,
                                     const struct feed_event *e, enum feed_event_standing *out)
{
    struct case_feed_number number;
    bool                    is_known = false, is_mended = false, replaces_taken = false;
    *out = FEED_EVENT_NEW;
    if (e->seq == 0) return GZ_OK;
    TRY(case_feed_number_get(db, e->seq, &number));
    const bool is_used = number.use == FEED_NUMBER_CURRENT;
    if (is_used && is_same_mark(&number.mark, &e->mark)) {
        *out = FEED_EVENT_READ;
        return GZ_OK;
    }
    TRY(case_feed_mark_is_known(db, &e->mark, &is_known));
    /* Under an unused number, it may be an event that was skipped because it had none. */
    TRY(is_left_to_person(db, s, is_used ? e : &(struct feed_event){.json = e->json}, &is_mended));
    if (is_used) TRY(case_feed_mark_is_known(db, &number.mark, &replaces_taken));
    if (is_known || is_mended) *out = FEED_EVENT_KNOWN;
    else if (replaces_taken) *out = FEED_EVENT_CHANGED;
    return GZ_OK;
}

/* After the position was set, a number may come again for another event. A task that was listed
 * under it must neither vanish nor be settled by that event. */
static enum gz_err free_reused_number(struct db *db, const struct feed_event *e)
{
    struct case_feed_number number;
    struct skipped_event    skipped;
    char                    name[TEXT_U64_SIZE];
    TRY(case_feed_number_get(db, e->seq, &number));
    const bool is_reused =
        number.use == FEED_NUMBER_FORMER && !is_same_mark(&number.mark, &e->mark);
    if (!is_reused && number.use != FEED_NUMBER_UNUSED) return GZ_OK;
    const enum gz_err found = skipped_event_get(db, text_of_u64(e->seq, name), &skipped);
    if (found != GZ_OK) return found == GZ_MISSING ? GZ_OK : found;
    /* An older release has skipped it without a mark, and it is being read again on request. */
    if (!is_reused && skipped.state == SKIPPED_RETRY) return GZ_OK;
    TRY(skipped_event_remove(db, skipped.name));
    if (skipped.state == SKIPPED_PASSED || skipped.state == SKIPPED_CLOSED) return GZ_OK;
    feed_event_name_as_former(&skipped, &e->mark);
    return skipped_event_put(db, &skipped, time_to_ms(clock_now()));
}

enum gz_err feed_event_record(struct db *db, const struct feed_event *e, enum feed_event_fate fate)
{
    if (e->queue_key != 0) return case_event_dequeue(db, e->queue_key);
    if (e->seq == 0) return GZ_OK;
    TRY(free_reused_number(db, e));
    TRY(case_feed_number_put(db, e->seq, &e->mark, time_to_ms(clock_now())));
    if (fate == FEED_EVENT_TAKEN) TRY(case_feed_mark_add(db, &e->mark));
    return case_feed_position_advance(db, e->seq);
}
