#include "app/litigation/board/suit_board.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/board/suit_overview.h"
#include "app/loan/loan_reach.h"
#include "base/date.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "store/litigation/suit.h"

enum loan_result { RESULT_NONE, RESULT_READY, RESULT_ATTENTION, RESULT_STOP, RESULTS };
static const char *const result_names[RESULTS] = {"", "ready", "attention", "stop"};

struct board_row {
    int64_t          matter_id, suit_id;
    uint64_t         place;
    int64_t          ends; /* day since 1970 on which the first right ends; INT64_MAX: unknown */
    enum loan_result result;
    struct money     total;
    char             id[ENTRY_MATTER_SIZE + 1];   /* of a loan */
    enum { UNPLACED, PLACED, OF_NOBODY } placing; /* is its branch known? */
    struct loan_branch lent_by;
    char              *text; /* members of its JSON, without the braces; NULL: nothing to list */
    bool               is_changed;
};

struct suit_board {
    const struct bank *bank;
    pthread_mutex_t    lock; /* over all below */
    struct db         *db;
    uint64_t           place;
    int64_t            branch_record; /* the last that its rows' branches take into account */
    bool               has_unplaced;
    size_t             n, cap;
    struct board_row  *rows;   /* by suit and matter */
    struct board_row **by_end; /* n of them, those first whose right ends first */
    _Atomic size_t     left;
};

enum gz_err suit_board_new(const struct bank *bank, struct suit_board **out)
{
    DEFER(suit_board_free) struct suit_board *b = calloc(1, sizeof *b);
    if (b == NULL) return GZ_MEMORY;
    b->bank = bank;
    (void)pthread_mutex_init(&b->lock, NULL);
    TRY(db_session_open(bank->pool, &b->db));
    *out = b;
    b = NULL;
    return GZ_OK;
}

static void wipe_row(struct board_row *r)
{
    if (r->text != NULL) explicit_bzero(r->text, strlen(r->text));
    free(r->text);
    r->text = NULL;
}

void suit_board_free(struct suit_board **b)
{
    if (*b == NULL) return;
    for (size_t i = 0; i < (*b)->n; i++) wipe_row(&(*b)->rows[i]);
    (void)pthread_mutex_destroy(&(*b)->lock);
    db_close(&(*b)->db);
    free((*b)->rows);
    free((void *)(*b)->by_end);
    free(*b);
    *b = NULL;
}

void suit_board_set_left(struct suit_board *b, size_t left)
{
    atomic_store(&b->left, left);
}

static void unlock_board(pthread_mutex_t **lock)
{
    pthread_mutex_unlock(*lock);
}

/* --- taking over what was made anew ----------------------------------------------------------- */

static enum gz_err read_row(json_t *json, struct board_row *r)
{
    struct date   day;
    const json_t *expiry = json_object_get(json, "expiry");
    (void)snprintf(r->id, sizeof r->id, "%s", json_member_str(json, "id"));
    if (date_decode(bytes_str(json_member_str(expiry, "on")), &day) == GZ_OK)
        r->ends = date_to_days(day);
    for (int i = RESULT_READY; i < RESULTS; i++)
        if (strcmp(json_member_str(json, "result"), result_names[i]) == 0) r->result = i;
    (void)(money_decode(bytes_str(json_member_str(json, "total")), &r->total) == GZ_OK);
    r->is_changed = json_is_true(json_object_get(json, "is_changed"));
    json_object_del(json, "lender"); /* which earlier versions kept there */
    char *text = json_dumps(json, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    const size_t n = strlen(text);
    memmove(text, text + 1, n - 2);
    text[n - 2] = 0;
    r->text = text;
    return GZ_OK;
}

static enum gz_err make_room(struct suit_board *b)
{
    if (b->n < b->cap) return GZ_OK;
    const size_t      cap = b->cap == 0 ? 1024 : 2 * b->cap;
    struct board_row *rows = realloc(b->rows, cap * sizeof *rows);
    if (rows == NULL) return GZ_MEMORY;
    b->rows = rows;
    b->cap = cap;
    return GZ_OK;
}

/* One that cannot be opened is not listed; a destroyed one is among them. */
static enum gz_err take_change(void *ctx, const struct overview *o)
{
    struct suit_board        *b = ctx;
    DEFER(json_unref) json_t *json = NULL;
    struct board_row r = {.matter_id = o->matter_id, .suit_id = o->suit_id, .ends = INT64_MAX};
    TRY(make_room(b));
    if (o->sealed.n > 0) {
        const enum gz_err e = overview_open(b->bank, b->db, o, &json, NULL);
        if (e != GZ_OK && e != GZ_ERASED && e != GZ_CORRUPT) return e;
        if (e == GZ_OK) TRY(read_row(json, &r));
    }
    r.place = b->place = o->place;
    b->rows[b->n++] = r;
    b->has_unplaced = true;
    return GZ_OK;
}

static int compare_ids(const struct board_row *a, const struct board_row *b)
{
    if (a->suit_id != b->suit_id) return a->suit_id < b->suit_id ? -1 : 1;
    return a->matter_id < b->matter_id ? -1 : a->matter_id > b->matter_id;
}

static int by_ids(const void *a, const void *b)
{
    const struct board_row *x = a, *y = b;
    const int               order = compare_ids(x, y);
    return order != 0 ? order : x->place < y->place ? -1 : x->place > y->place;
}

static int by_end(const void *a, const void *b)
{
    const struct board_row *x = *(struct board_row *const *)a, *y = *(struct board_row *const *)b;
    return x->ends != y->ends ? (x->ends < y->ends ? -1 : 1) : compare_ids(x, y);
}

/* Of each loan and suit the newest stays. */
static enum gz_err sort_rows(struct suit_board *b)
{
    size_t kept = 0;
    qsort(b->rows, b->n, sizeof *b->rows, by_ids);
    for (size_t i = 0; i < b->n; i++) {
        const bool is_last = i + 1 == b->n || compare_ids(&b->rows[i], &b->rows[i + 1]) != 0;
        if (is_last && b->rows[i].text != NULL) b->rows[kept++] = b->rows[i];
        else wipe_row(&b->rows[i]);
    }
    b->n = kept;
    struct board_row **list = realloc((void *)b->by_end, (kept + 1) * sizeof *list);
    if (list == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < kept; i++) list[i] = &b->rows[i];
    b->by_end = list;
    if (kept > 0) qsort((void *)list, kept, sizeof *list, by_end);
    return GZ_OK;
}

static enum gz_err take_changes(struct suit_board *b)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(b->bank->gate);
    const uint64_t                         place = b->place;
    const enum gz_err                      e = overview_changes(b->db, place, take_change, b);
    if (b->place != place || b->by_end == NULL) TRY(sort_rows(b));
    return e;
}

/* --- whose they are --------------------------------------------------------------------------- */

static int by_matter(const void *a, const void *b)
{
    const struct branch_record *x = a, *y = b;
    return x->matter_id < y->matter_id ? -1 : x->matter_id > y->matter_id;
}

/* A record that may have moved a loan counts before its overview is made anew. After more than a
 * few, all rows are looked up again. */
static enum gz_err forget_moved(struct suit_board *b)
{
    struct branch_record news[LOAN_BRANCH_LOT];
    size_t               n = 0;
    TRY(branch_records_after(b->db, b->branch_record, news, &n));
    if (n == 0) return GZ_OK;
    const bool is_many = n == LOAN_BRANCH_LOT;
    if (is_many) TRY(branch_records_last(b->db, &b->branch_record));
    else b->branch_record = news[n - 1].id;
    qsort(news, n, sizeof *news, by_matter);
    for (size_t i = 0; i < b->n; i++) {
        const struct branch_record key = {.matter_id = b->rows[i].matter_id};
        if (is_many || bsearch(&key, news, n, sizeof *news, by_matter) != NULL)
            b->rows[i].placing = UNPLACED;
    }
    b->has_unplaced = true;
    return GZ_OK;
}

static enum gz_err place_rows(struct suit_board *b)
{
    for (size_t i = 0; b->has_unplaced && i < b->n; i++) {
        struct board_row *r = &b->rows[i];
        if (r->placing != UNPLACED) continue;
        const enum gz_err e = loan_branch_of(b->bank, b->db, r->matter_id, &r->lent_by);
        if (e != GZ_OK && e != GZ_MISSING) return e;
        r->placing = e == GZ_OK ? PLACED : OF_NOBODY;
    }
    b->has_unplaced = false;
    return GZ_OK;
}

static enum gz_err bring_up_to_date(struct suit_board *b)
{
    TRY(take_changes(b));
    TRY(forget_moved(b));
    return place_rows(b);
}

/* --- answers ---------------------------------------------------------------------------------- */

static bool is_seen(const struct permit *who, const struct board_row *r)
{
    return r->placing == PLACED && loan_is_reached(who, &r->lent_by);
}

static const struct board_row *find_row(const struct suit_board *b, int64_t suit_id,
                                        int64_t matter_id)
{
    const struct board_row key = {.suit_id = suit_id, .matter_id = matter_id};
    size_t                 from = 0, to = b->n;
    while (from < to) {
        const size_t at = from + (to - from) / 2;
        const int    order = compare_ids(&b->rows[at], &key);
        if (order == 0) return &b->rows[at];
        if (order < 0) from = at + 1;
        else to = at;
    }
    return NULL;
}

struct suit_heads {
    const struct suit_board *b;
    const struct permit     *who;
    struct buf              *out;
    size_t                   n, cap;
    int64_t                 *sued; /* matters of suits that stand */
};

static enum gz_err note_sued(struct suit_heads *x, int64_t matter_id)
{
    if (x->n == x->cap) {
        x->cap = x->cap == 0 ? 1024 : 2 * x->cap;
        int64_t *list = realloc(x->sued, x->cap * sizeof *list);
        if (list == NULL) return GZ_MEMORY;
        x->sued = list;
    }
    x->sued[x->n++] = matter_id;
    return GZ_OK;
}

static enum gz_err begin_row(struct buf *out)
{
    return out->p[out->n - 1] == '[' ? GZ_OK : buf_add_byte(out, ',');
}

/* The state is the database's of this moment; the rest is the suit in brief. */
static enum gz_err add_suit(void *ctx, const struct suit_head *s)
{
    struct suit_heads      *x = ctx;
    const struct board_row *r = find_row(x->b, s->id, s->matter_id);
    if (s->state == SUIT_DRAFTING) return GZ_OK;
    if (s->state != SUIT_DROPPED) TRY(note_sued(x, s->matter_id));
    if (r == NULL || !is_seen(x->who, r)) return GZ_OK;
    DEFER(json_unref)
    json_t *head =
        json_pack("{s:s, s:s, s:s, s:s%, s:I}", "reference", s->reference, "state",
                  suit_state_name(s->state), "label", suit_state_label(s->state), "drafted_by",
                  s->drafted_by.p, s->drafted_by.n, "drafted_ms", (json_int_t)s->drafted_ms);
    char *text = json_dumps(head, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    text[strlen(text) - 1] = 0;
    enum gz_err e = begin_row(x->out);
    if (e == GZ_OK) e = buf_add_all(x->out, text, ",", r->text, "}");
    free(text);
    return e;
}

static int by_number(const void *a, const void *b)
{
    const int64_t x = *(const int64_t *)a, y = *(const int64_t *)b;
    return x < y ? -1 : x > y;
}

/* One for which there is no suit, and which he may see. */
static bool is_open_loan(const struct suit_heads *x, const struct board_row *r)
{
    const bool is_sued =
        x->n > 0 && bsearch(&r->matter_id, x->sued, x->n, sizeof *x->sued, by_number) != NULL;
    return r->suit_id == 0 && !is_sued && is_seen(x->who, r);
}

static enum gz_err add_loans(const struct suit_heads *x, size_t counts[RESULTS])
{
    for (size_t i = 0; i < x->b->n; i++) {
        const struct board_row *r = x->b->by_end[i];
        if (!is_open_loan(x, r)) continue;
        counts[r->result]++;
        TRY(begin_row(x->out));
        TRY(buf_add_all(x->out, "{", r->text, "}"));
    }
    return GZ_OK;
}

static enum gz_err write_list(struct suit_heads *x)
{
    size_t counts[RESULTS] = {0};
    TRY(buf_add_str(x->out, "{\"suits\":["));
    TRY(suit_list_heads(x->b->db, add_suit, x));
    if (x->n > 0) qsort(x->sued, x->n, sizeof *x->sued, by_number);
    TRY(buf_add_str(x->out, "],\"loans\":["));
    TRY(add_loans(x, counts));
    return buf_addf(x->out,
                    "],\"total\":%zu,\"counts\":{\"ready\":%zu,\"attention\":%zu,\"stop\":%zu},"
                    "\"left\":%zu}",
                    counts[RESULT_READY] + counts[RESULT_ATTENTION] + counts[RESULT_STOP],
                    counts[RESULT_READY], counts[RESULT_ATTENTION], counts[RESULT_STOP],
                    atomic_load(&x->b->left));
}

enum gz_err suit_board_list(struct suit_board *b, const struct permit *who, struct buf *out)
{
    DEFER(unlock_board) pthread_mutex_t *held = &b->lock;
    struct suit_heads                    x = {.b = b, .who = who, .out = out};
    pthread_mutex_lock(held);
    TRY(bring_up_to_date(b));
    const enum gz_err e = write_list(&x);
    free(x.sued);
    return e;
}

static enum gz_err note_head(void *ctx, const struct suit_head *s)
{
    const bool stands = s->state != SUIT_DRAFTING && s->state != SUIT_DROPPED;
    return stands ? note_sued(ctx, s->matter_id) : GZ_OK;
}

static enum gz_err count_ready(struct suit_heads *x, struct day_loans *out)
{
    TRY(suit_list_heads(x->b->db, note_head, x));
    if (x->n > 0) qsort(x->sued, x->n, sizeof *x->sued, by_number);
    for (size_t i = 0; i < x->b->n; i++) {
        const struct board_row *r = x->b->by_end[i];
        if (r->result != RESULT_READY || !is_open_loan(x, r)) continue;
        if (out->n++ == 0 && r->ends != INT64_MAX) out->first_end = date_of_days(r->ends);
        TRY(money_add(out->total, r->total, &out->total));
    }
    return GZ_OK;
}

enum gz_err suit_board_ready(struct suit_board *b, const struct permit *who, struct day_loans *out)
{
    DEFER(unlock_board) pthread_mutex_t *held = &b->lock;
    struct suit_heads                    x = {.b = b, .who = who};
    pthread_mutex_lock(held);
    *out = (struct day_loans){0};
    TRY(bring_up_to_date(b));
    const enum gz_err e = count_ready(&x, out);
    free(x.sued);
    return e;
}

enum gz_err suit_board_loan(struct suit_board *b, const struct permit *who, struct bytes id,
                            json_t **out)
{
    DEFER(unlock_board) pthread_mutex_t *held = &b->lock;
    DEFER(overview_fini) struct overview o = {0};
    DEFER(json_unref) json_t            *detail = NULL;
    pthread_mutex_lock(held);
    TRY(bring_up_to_date(b));
    const struct board_row *r = NULL;
    for (size_t i = 0; i < b->n && r == NULL; i++)
        if (b->rows[i].suit_id == 0 && bytes_eq(bytes_str(b->rows[i].id), id)) r = &b->rows[i];
    if (r == NULL || !is_seen(who, r)) return GZ_MISSING;
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(b->bank->gate);
    TRY(overview_get(b->db, r->matter_id, 0, &o));
    if (o.sealed.n == 0) return GZ_MISSING;
    TRY(overview_open(b->bank, b->db, &o, out, &detail));
    json_object_del(*out, "lender");
    return json_object_update(*out, detail) == 0 ? GZ_OK : GZ_MEMORY;
}

void suit_board_name_borrower(struct suit_board *b, int64_t suit_id, int64_t matter_id, json_t *to)
{
    DEFER(unlock_board) pthread_mutex_t *held = &b->lock;
    pthread_mutex_lock(held);
    if (take_changes(b) != GZ_OK) return;
    const struct board_row *r = find_row(b, suit_id, matter_id);
    if (r == NULL || !r->is_changed) return;
    DEFER(json_unref) json_t *text = json_sprintf("{%s}", r->text);
    DEFER(json_unref) json_t *row = json_loads(json_string_value(text), 0, NULL);
    (void)json_object_set(to, "borrower", json_object_get(row, "borrower"));
}
