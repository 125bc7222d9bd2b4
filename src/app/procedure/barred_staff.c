#include "app/procedure/barred_staff.h"

#include "app/procedure/compliance_case.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"
#include "store/people/user_account.h"

struct staff_name {
    const char *login, *person;
    const char *letters; /* the name without its blanks */
};
/* A step by which `by` has recorded that the earlier mentions of `login` accuse nobody. */
struct mention_clearing {
    const char *login, *by, *case_number;
    int64_t     record;
};
struct bar_search {
    const struct compliance_case *own;
    struct barred_staff          *out;
    struct {
        struct staff_name *all;
        size_t             n;
    } staff;
    struct {
        struct mention_clearing *all;
        size_t                   n;
    } clearings;
};

void barred_staff_fini(struct barred_staff *b)
{
    pool_fini(&b->pool);
    *b = (struct barred_staff){0};
}

bool barred_staff_contains(const struct barred_staff *b, struct bytes login)
{
    POOL_EACH(bar, b->bars)
        if (bytes_eq(login, bytes_str(bar->login))) return true;
    return false;
}

bool barred_staff_is_accused(const struct barred_staff *b, struct bytes login)
{
    POOL_EACH(bar, b->bars)
        if (bar->mention == 0 && bytes_eq(login, bytes_str(bar->login))) return true;
    return false;
}

bool barred_staff_may_clear(const struct staff_bar *bar, const char *case_number)
{
    return bar->mention != 0 && (bar->case_end != 0 || strcmp(bar->case_number, case_number) == 0);
}

int64_t barred_staff_newest_mention(const struct barred_staff *b, const char *case_number)
{
    int64_t newest = 0;
    POOL_EACH(bar, b->bars)
        if (barred_staff_may_clear(bar, case_number) && bar->mention > newest &&
            !barred_staff_is_accused(b, bytes_str(bar->login)))
            newest = bar->mention;
    return newest;
}

/* Rosters pad a name of two characters with a blank, and customers break lines anywhere. */
static enum gz_err append_without_blanks(const char *text, struct buf *out)
{
    const struct bytes all = bytes_str(text);
    for (size_t at = 0; at < all.n;) {
        const size_t   from = at;
        const uint32_t rune = text_next_rune(all, &at);
        if (rune != ' ' && rune != 0x3000 && !text_is_hidden_rune(rune))
            TRY(buf_add(out, bytes_slice(all, from, at)));
    }
    return GZ_OK;
}

static enum gz_err add_staff_name(void *search, const struct account *a)
{
    DEFER(buf_fini) struct buf letters = {0};
    struct bar_search         *s = search;
    struct memory_pool        *pool = &s->out->pool;
    TRY(append_without_blanks(a->person, &letters));
    const struct staff_name name = {pool_copy_string(pool, bytes_str(a->name)),
                                    pool_copy_string(pool, bytes_str(a->person)),
                                    pool_copy_string(pool, buf_bytes(&letters))};
    POOL_APPEND(pool, s->staff, &name);
    return GZ_OK;
}

/* Whether the step holds the customer's words, whoever has typed them. An authority passes his
 * words on. A claim that an upheld complaint has opened holds the bank's answer. */
static bool holds_words_of_customer(const struct compliance_event_form *form, const json_t *event)
{
    return compliance_form_is_of_customer(form) && !json_member_is(event, "whose", "staff") &&
           json_object_get(event, "grievance") == NULL;
}

static int64_t record_of_step(const struct compliance_case *f, size_t i)
{
    return json_member_int(json_array_get(f->events, i), "record");
}

static bool was_open_together(const struct compliance_case *own, const struct staff_bar *bar)
{
    return bar->case_end == 0 || bar->case_end >= record_of_step(own, 0) ||
           json_member_is(json_array_get(own->events, 0), "grievance", bar->case_number);
}

static enum gz_err read_bars_of_step(struct bar_search *s, const struct compliance_case *f,
                                     size_t i, struct staff_bar bar)
{
    DEFER(wiped_buf_fini) struct buf words = {0};
    const json_t                    *event = json_array_get(f->events, i);
    const struct procedure_event     e = compliance_case_event_at(f, i);
    struct memory_pool              *pool = &s->out->pool;
    if (holds_words_of_customer(&procedure_tables[f->row.kind].forms[e.kind], event) &&
        was_open_together(s->own, &bar)) {
        TRY(append_without_blanks(json_member_str(event, "reason"), &words));
        TRY(buf_add_byte(&words, '\n'));
        TRY(append_without_blanks(json_member_str(event, "contact"), &words));
    }
    TRY(buf_add_byte(&words, 0));
    POOL_EACH(name, s->staff) {
        const struct bytes login = bytes_str(name->login);
        const bool         is_accused = account_names_contain(&e.accused_accounts, login);
        bar.login = name->login;
        bar.person = name->person;
        bar.mention = is_accused ? 0 : record_of_step(f, i);
        if (is_accused || (name->letters[0] != 0 && strstr((char *)words.p, name->letters) != NULL))
            POOL_APPEND(pool, s->out->bars, &bar);
        if (!account_names_contain(&e.cleared_accounts, login)) continue;
        const struct mention_clearing clearing = {name->login, pool_copy_string(pool, e.by.account),
                                                  bar.case_number, record_of_step(f, i)};
        POOL_APPEND(pool, s->clearings, &clearing);
    }
    return GZ_OK;
}

static enum gz_err read_bars_of_case(void *search, const struct compliance_case *f)
{
    struct bar_search     *s = search;
    const size_t           n = json_array_size(f->events);
    const bool             is_open = compliance_case_state_info(&f->state_machine)->next_task_label;
    const struct staff_bar bar = {.case_number =
                                      pool_copy_string(&s->out->pool, bytes_str(f->row.number)),
                                  .case_end = is_open ? 0 : record_of_step(f, n - 1)};
    for (size_t i = 0; i < n; i++) TRY(read_bars_of_step(s, f, i, bar));
    return GZ_OK;
}

/* Without a loan and a person, only the claim's own reference leads to its complaint. */
static enum gz_err read_bars_of_origin(const struct bank *bank, struct db *db, struct bar_search *s)
{
    DEFER(compliance_case_fini) struct compliance_case origin = {0};
    const struct bytes number = json_member_bytes(json_array_get(s->own->events, 0), "grievance");
    if (number.n == 0) return GZ_OK;
    TRY(compliance_case_row_get(db, number, &origin.row));
    TRY(compliance_case_replay_own_events(bank, db, &origin));
    return read_bars_of_case(s, &origin);
}

/* A clearing covers only what its author could have read, and counts only while he is not barred.
 */
static bool is_cleared(const struct bar_search *s, const struct staff_bar *bar)
{
    POOL_EACH(c, s->clearings)
        if (strcmp(c->login, bar->login) == 0 && barred_staff_may_clear(bar, c->case_number) &&
            c->record >
                (strcmp(c->case_number, bar->case_number) == 0 ? bar->mention : bar->case_end) &&
            !barred_staff_contains(s->out, bytes_str(c->by)))
            return true;
    return false;
}

/* Lifting one bar can make its owner's clearings count, so the search then starts again. Two who
 * have only cleared each other stay barred. */
static void lift_cleared_bars(const struct bar_search *s)
{
    struct staff_bar *all = s->out->bars.all;
    size_t           *n = &s->out->bars.n;
    for (size_t i = 0; i < *n;) {
        if (!is_cleared(s, &all[i++])) continue;
        memmove(&all[i - 1], &all[i], ((*n)-- - i) * sizeof *all);
        i = 0;
    }
}

enum gz_err barred_staff_read(const struct bank *bank, struct db *db,
                              const struct compliance_case *f, struct barred_staff *out)
{
    struct bar_search s = {.own = f, .out = out};
    TRY(account_list_staff(db, add_staff_name, &s));
    TRY(read_bars_of_case(&s, f));
    if (f->row.person[0] == 0 && f->row.matter_id == 0) TRY(read_bars_of_origin(bank, db, &s));
    else
        for (enum procedure_kind kind = PROCEDURE_GRIEVANCE; kind <= PROCEDURE_COMPENSATION; kind++)
            TRY(compliance_cases_visit(
                &(struct compliance_case_search){bank, db, kind, &f->row, read_bars_of_case, &s}));
    TRY(pool_check_for_failed_allocation(&out->pool));
    lift_cleared_bars(&s);
    return GZ_OK;
}
