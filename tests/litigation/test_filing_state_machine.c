/* A filing's machine against the published transcripts, and in a world of its own: a court, a
 * network that loses, delays and repeats, people who change their mind, restarts. */
#include "litigation/filing_state_machine.h"

#include <inttypes.h>
#include <jansson.h>
#include <stdlib.h>

#include "vector.h"

static const char *folder;

/* --- transcripts ------------------------------------------------------------------------------ */

static enum filing_event_kind event_named(const char *name)
{
    static const char *const names[] = {"due",  "status", "other", "defects", "refused",
                                        "lost", "absent", "mend",  "drop",    "resend"};
    for (size_t i = 0; i < COUNT_OF(names); i++)
        if (strcmp(name, names[i]) == 0) return (enum filing_event_kind)i;
    fail_msg("no event %s", name);
    return 0;
}

static void act_text(const struct filing_action *a, char out[64])
{
    static const char *const names[] = {"send", "query", "keep"};
    if (a->kind == FILING_WAIT) (void)snprintf(out, 64, "wait:%" PRId64, a->wait_s);
    else if (a->kind == FILING_RAISE_TASK)
        (void)snprintf(out, 64, "tell:%s", filing_staff_task_name(a->task));
    else (void)snprintf(out, 64, "%s", names[a->kind]);
}

static void check_step(const char *trace, struct filing_delivery_state *c, const json_t *step)
{
    const json_t             *acts = json_object_get(step, "acts");
    const char               *state = json_string_value(json_object_get(step, "court_state"));
    struct filing_actions     got;
    const struct filing_event e = {
        .kind = event_named(json_string_value(json_object_get(step, "event"))),
        .at_s = json_integer_value(json_object_get(step, "at")),
        .retry_after_s = json_integer_value(json_object_get(step, "after")),
        .status_version = (uint64_t)json_integer_value(json_object_get(step, "version")),
        .court_state = bytes_str(state == NULL ? "" : state),
        .is_fee_unpaid = json_is_true(json_object_get(step, "fee_open"))};
    filing_state_apply_event(c, &e, &got);
    const char *wanted = json_string_value(json_object_get(step, "state"));
    if (strcmp(filing_state_name(c->state), wanted) != 0 || got.n != json_array_size(acts))
        fail_msg("%s, at %" PRId64 ": %s with %zu acts", trace, e.at_s, filing_state_name(c->state),
                 got.n);
    for (size_t i = 0; i < got.n; i++) {
        char text[64];
        act_text(&got.list[i], text);
        if (strcmp(text, json_string_value(json_array_get(acts, i))) != 0)
            fail_msg("%s, at %" PRId64 ": %s", trace, e.at_s, text);
    }
}

static void published_transcripts(void **)
{
    char   path[512];
    size_t rows = 0;
    (void)snprintf(path, sizeof path, "%s/filer-traces.jsonl", folder);
    FILE *f = fopen(path, "rb");
    assert_non_null(f);
    for (json_t *row; (row = json_loadf(f, JSON_DISABLE_EOF_CHECK, NULL)) != NULL; rows++) {
        struct filing_delivery_state c = {.state = FILING_READY};
        size_t                       i;
        json_t                      *step;
        json_array_foreach(json_object_get(row, "steps"), i, step)
            check_step(json_string_value(json_object_get(row, "name")), &c, step);
        json_decref(row);
    }
    assert_true(feof(f) && rows >= 60);
    fclose(f);
}

/* --- a world ---------------------------------------------------------------------------------- */

enum {
    WORLDS = 2000,
    BAD_TIMES_S = 3600,
    COPIES_MAX = 4096,
    EFFECT_S = 660, /* the court takes no signature older than this, its clock being off */
    SEND_TIMEOUT_S = 120,
    QUERY_TIMEOUT_S = 30,
};

/* A request on its way. What it does and what the filer hears of it are apart. */
struct copy {
    bool    is_open, is_query, is_absent;
    int     bytes;
    int64_t effect_s; /* it reaches the court; never: INT64_MAX */
    int64_t answer_s;
    bool    is_answered;
};
struct world {
    uint64_t seed, random; /* `SEED=n` of the environment begins with that world */
    struct filing_delivery_state c;
    int64_t                      now_s, due_s;
    int                          bytes;       /* that the filer would send */
    int                          court_bytes; /* 0: the court has none */
    uint64_t                     version;
    size_t                       copies_n;
    struct copy                  copies[COPIES_MAX];
};

static int64_t below(struct world *w, int64_t n)
{
    return (int64_t)(draw(&w->random) % (uint64_t)n);
}

/* Never two different bytes in flight, and never others than those that the court has. */
static void check_sending(const struct world *w)
{
    bool is_wrong = w->court_bytes != 0 && w->court_bytes != w->bytes;
    for (size_t i = 0; i < w->copies_n; i++) {
        const struct copy *c = &w->copies[i];
        is_wrong |= !c->is_query && c->bytes != w->bytes && c->effect_s != INT64_MAX;
    }
    if (is_wrong) fail_msg("SEED=%" PRIu64 " sends other bytes too early", w->seed);
}

static void begin_request(struct world *w, bool is_query)
{
    const int64_t timeout_s = is_query ? QUERY_TIMEOUT_S : SEND_TIMEOUT_S;
    struct copy   c = {.is_open = true, .is_query = is_query, .bytes = w->bytes};
    if (!is_query) check_sending(w);
    c.effect_s = below(w, 4) == 0 ? INT64_MAX : w->now_s + below(w, below(w, 2) ? 5 : EFFECT_S);
    c.answer_s = w->now_s + timeout_s;
    if (c.effect_s < c.answer_s && below(w, 3) != 0) {
        c.answer_s = c.effect_s + below(w, c.answer_s - c.effect_s);
        c.is_answered = true;
    }
    assert_true(w->copies_n < COPIES_MAX);
    w->copies[w->copies_n++] = c;
}

static void happen(struct world *w, struct filing_event e)
{
    struct filing_actions acts;
    e.at_s = w->now_s;
    filing_state_apply_event(&w->c, &e, &acts);
    if (e.kind == FILING_AMEND && w->c.state == FILING_READY) w->bytes++;
    for (size_t i = 0; i < acts.n; i++) {
        const struct filing_action *a = &acts.list[i];
        if (a->kind == FILING_SEND || a->kind == FILING_QUERY)
            begin_request(w, a->kind == FILING_QUERY);
        if (a->kind == FILING_WAIT) w->due_s = w->now_s + a->wait_s;
        if (a->task == FILING_TASK_CONFLICT || a->task == FILING_TASK_FILED_THOUGH_DROPPED)
            fail_msg("SEED=%" PRIu64 ": %s", w->seed, filing_staff_task_name(a->task));
    }
}

static void reach_court(struct world *w, struct copy *c)
{
    c->effect_s = INT64_MAX;
    if (c->is_query) {
        c->is_absent = w->court_bytes == 0;
        return;
    }
    if (w->court_bytes != 0) return;
    if (below(w, 6) == 0) { /* refused: only an answer says so, and nothing was done */
        c->is_absent = true;
        return;
    }
    w->court_bytes = c->bytes;
    w->version = 1;
}

static void answer_copy(struct world *w, const struct copy *c)
{
    struct filing_event e = {.kind = FILING_LOST};
    if (c->is_answered && c->is_absent)
        e.kind = c->is_query ? FILING_ABSENT : below(w, 2) != 0 ? FILING_DEFECTS : FILING_REFUSED;
    else if (c->is_answered)
        e = (struct filing_event){.kind = w->court_bytes == w->bytes ? FILING_STATUS
                                                                     : FILING_CONTENT_CONFLICT,
                                  .status_version = w->version,
                                  .court_state = BYTES_LIT("received")};
    happen(w, e);
}

/* All that is due up to now, then people and power cuts. */
static void pass_second(struct world *w, bool is_calm)
{
    w->now_s++;
    for (size_t i = 0; i < w->copies_n; i++) {
        struct copy *c = &w->copies[i];
        if (c->effect_s <= w->now_s) reach_court(w, c);
        if (!c->is_open || c->answer_s > w->now_s) continue;
        c->is_open = false;
        answer_copy(w, c);
    }
    if (w->due_s <= w->now_s) {
        w->due_s = INT64_MAX;
        happen(w, (struct filing_event){.kind = FILING_WAIT_OVER});
    }
    if (is_calm) return;
    if (below(w, 300) == 0) happen(w, (struct filing_event){.kind = FILING_AMEND});
    if (below(w, 300) == 0) happen(w, (struct filing_event){.kind = FILING_DROP});
    if (below(w, 200) != 0) return;
    for (size_t i = 0; i < w->copies_n; i++) w->copies[i].is_open = false; /* a restart */
    if (w->c.state == FILING_SENT) happen(w, (struct filing_event){.kind = FILING_LOST});
    else w->due_s = w->now_s;
}

static void whatever_happens_one_suit_is_filed_or_none(void **)
{
    static struct world w;
    const uint64_t      first = draw_seed();
    size_t              filed = 0, dropped = 0;
    for (uint64_t n = 0; n < WORLDS; n++) {
        w = (struct world){.seed = first + n, .c = {.state = FILING_READY}, .bytes = 1};
        w.random = (first + n) * 0x9e3779b97f4a7c15u | 1;
        for (size_t i = 0; i < BAD_TIMES_S; i++) pass_second(&w, false);
        for (size_t i = 0; i < FILING_FENCE_S; i++) pass_second(&w, true);
        if (w.c.state == FILING_FILED) assert_int_equal(w.court_bytes, w.bytes);
        if (w.c.state == FILING_DROPPED) assert_int_equal(w.court_bytes, 0);
        filed += w.c.state == FILING_FILED;
        dropped += w.c.state == FILING_DROPPED;
    }
    assert_true(filed > WORLDS / 4 && dropped > 0); /* it was no idle play */
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(published_transcripts),
        cmocka_unit_test(whatever_happens_one_suit_is_filed_or_none),
    };
    assert(argc > 1);
    folder = argv[1];
    RUN_TESTS(tests);
}
