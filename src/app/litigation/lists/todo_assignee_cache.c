#include "app/litigation/lists/todo_assignee_cache.h"

#include <stdlib.h>
#include <string.h>

#include "base/wiped_buf.h"
#include "store/db/db_bulk.h"

enum { ABSENCES, ASSIGNMENTS, TABLES };

static enum gz_err read_table(void *cache, size_t table)
{
    struct todo_assignee_cache *r = cache;
    return table == ABSENCES ? todo_staff_absences_read(r->context.db, &r->absences)
                             : todo_assignment_list(r->context.db, &r->assignments);
}

static enum gz_err foresee_table(void *cache, size_t table)
{
    const struct todo_assignee_cache                          *r = cache;
    DEFER(todo_assignee_cache_fini) struct todo_assignee_cache unused = {.context = r->context};
    return read_table(&unused, table);
}

enum gz_err todo_assignee_cache_read(struct todo_assignee_cache *r)
{
    return db_read_many(r->context.db, TABLES, foresee_table, read_table, r);
}

void todo_assignee_cache_fini(struct todo_assignee_cache *r)
{
    buf_fini(&r->assignments);
    buf_fini(&r->expected);
    staff_absences_fini(&r->absences);
    wiped_buf_fini(&r->accounts);
}

static int compare_query_to_assignment(const void *query, const void *assignment)
{
    const struct assignee_query  *c = query;
    const struct todo_assignment *h = assignment;
    return c->loan_id != h->loan_id ? (c->loan_id < h->loan_id ? -1 : 1) : strcmp(c->code, h->code);
}

static const struct account *find_account(const struct todo_assignee_cache *r, int64_t id)
{
    const struct account *all = (const void *)r->accounts.p;
    for (size_t i = 0; i < r->accounts.n / sizeof *all; i++)
        if (all[i].id == id) return &all[i];
    return NULL;
}

static enum gz_err read_account_if_new(struct todo_assignee_cache *r, int64_t id)
{
    struct account read;
    if (find_account(r, id) != NULL) return GZ_OK;
    TRY(account_get_by_id(r->context.db, id, &read));
    return buf_add(&r->accounts, (struct bytes){(const uint8_t *)&read, sizeof read});
}

enum gz_err todo_assignee_cache_expect(struct todo_assignee_cache *r, int64_t account)
{
    const int64_t *ids = (const void *)r->expected.p;
    if (account == 0) return GZ_OK;
    for (size_t i = 0; i < r->expected.n / sizeof *ids; i++)
        if (ids[i] == account) return GZ_OK;
    return buf_add(&r->expected, (struct bytes){(const uint8_t *)&account, sizeof account});
}

/* A damaged account fails only the lists that have an item of his. */
static enum gz_err read_expected_account(void *cache, size_t i)
{
    struct todo_assignee_cache *r = cache;
    const int64_t              *ids = (const void *)r->expected.p;
    const enum gz_err           e = read_account_if_new(r, ids[i]);
    return e == GZ_CORRUPT || e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err todo_assignee_cache_read_accounts(struct todo_assignee_cache *r)
{
    const struct todo_assignment *all = (const void *)r->assignments.p;
    for (size_t i = 0; i < r->assignments.n / sizeof *all; i++)
        TRY(todo_assignee_cache_expect(r, all[i].assignee_id));
    return db_read_many(r->context.db, r->expected.n / sizeof(int64_t), read_expected_account,
                        read_expected_account, r);
}

/* Sets *account to id if that person is eligible for the to-do item. */
static enum gz_err assign_todo_to_account_if_eligible(struct todo_assignee_cache  *r,
                                                      const struct assignee_query *c, int64_t id,
                                                      int64_t *account)
{
    TRY(read_account_if_new(r, id));
    const struct account *known = find_account(r, id);
    if (account_may_take_todo(c->code, c->lent_by, known, r->context.bank_name)) *account = id;
    return GZ_OK;
}

enum gz_err todo_assignee_cache_find(struct todo_assignee_cache *r, const struct assignee_query *c,
                                     int64_t *account)
{
    const size_t                  n = r->assignments.n / sizeof(struct todo_assignment);
    const struct todo_assignment *h =
        n == 0 ? NULL : bsearch(c, r->assignments.p, n, sizeof *h, compare_query_to_assignment);
    const int64_t id = h != NULL ? h->assignee_id : c->officer;
    *account = 0;
    if (id == 0) return GZ_OK;
    TRY(assign_todo_to_account_if_eligible(r, c, id, account));
    const int64_t deputy = staff_absences_resolve_deputy(&r->absences, *account);
    return deputy == *account ? GZ_OK : assign_todo_to_account_if_eligible(r, c, deputy, account);
}

const char *todo_assignee_cache_person_name(const struct todo_assignee_cache *r, int64_t account)
{
    return find_account(r, account)->person;
}
