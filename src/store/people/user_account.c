#include "store/people/user_account.h"

#include "host/alarm.h"
#include "store/db/row_sum.h"
#include "store/db/sql_query_helpers.h"
#include "store/people/bank_identity.h"
#include "store/people/closed_sub_branch_registry.h"
#include "store/people/stand_in.h"

#define COLUMNS "id, name, person, branch, role, password, disabled, failures, failed_ms, row_sum"

struct closed_sub_branch_registry *closed_sub_branch_registry_get(void)
{
    static struct closed_sub_branch_registry units;
    return &units;
}

struct permission_request account_build_permission_request(const struct account *a, enum act act)
{
    struct permission_request p = {.act = act, .role = stand_in_role(a, act), .account = a->id};
    p.is_branch_wide =
        role_is_branch_wide(a->role) || ((ROLES_OF_STAFF & account_role_bit(a)) != 0 &&
                                         bank_identity_is_head_office(bytes_str(a->branch)));
    p.closed = &closed_sub_branch_registry_get()->closed;
    memcpy(p.unit, a->branch, sizeof p.unit);
    return p;
}

bool account_role_allows(const struct account *a, enum act act)
{
    return permission_names(act, stand_in_role(a, act));
}

unsigned account_role_bit(const struct account *a)
{
    return a->role < ROLES ? 1U << a->role : 0;
}

static struct hash account_row_checksum(const struct account *a)
{
    struct row_sum s;
    row_sum_init(&s, "account");
    row_sum_bytes(&s, bytes_str(a->name));
    row_sum_bytes(&s, bytes_str(a->person));
    row_sum_bytes(&s, bytes_str(a->branch));
    row_sum_u64(&s, (uint64_t)a->role);
    row_sum_bytes(&s, bytes_str(a->password));
    row_sum_u64(&s, a->is_disabled);
    return row_sum_end(&s);
}

static enum gz_err read_account(const struct statement *q, struct account *out)
{
    struct account a = {.id = column_i64(q, 0),
                        .role = (enum role)column_i64(q, 4),
                        .is_disabled = column_i64(q, 6) != 0,
                        .failures = column_u64(q, 7),
                        .failed_ms = column_i64(q, 8)};
    uint8_t        sum[HASH_SIZE];
    TRY(column_text(q, 1, a.name, sizeof a.name));
    TRY(column_text(q, 2, a.person, sizeof a.person));
    TRY(column_text(q, 3, a.branch, sizeof a.branch));
    TRY(column_text(q, 5, a.password, sizeof a.password));
    TRY(column_hash(q, 9, sum));
    const struct hash wanted = account_row_checksum(&a);
    if (memcmp(sum, wanted.b, HASH_SIZE) != 0) {
        alarm_set_if(ALARM_STORE_DAMAGED, "database", true);
        return GZ_CORRUPT;
    }
    *out = a;
    return GZ_OK;
}

static bool is_valid_login_name(const char *name)
{
    const size_t n = strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789.-");
    return n > 0 && name[n] == 0;
}

enum gz_err account_add(struct db *db, struct account *a)
{
    static const char sql[] =
        "INSERT INTO account (name, person, branch, role, password, disabled, failures, failed_ms,"
        " row_sum) VALUES (?, ?, ?, ?, ?, ?, 0, 0, ?)";
    const struct hash sum = account_row_checksum(a);
    if (!is_valid_login_name(a->name)) return GZ_MALFORMED;
    return DB_INSERT(&a->id, db, sql, a->name, a->person, a->branch, a->role, a->password,
                     a->is_disabled, BLOB(BYTES_OF(sum.b)));
}

enum gz_err account_get(struct db *db, struct bytes name, struct account *out)
{
    DB_FIRST_ROW(q, db, "SELECT " COLUMNS " FROM account WHERE name = ?", name);
    return read_account(&q, out);
}

enum gz_err account_get_by_id(struct db *db, int64_t id, struct account *out)
{
    DB_FIRST_ROW(q, db, "SELECT " COLUMNS " FROM account WHERE id = ?", id);
    return read_account(&q, out);
}

enum gz_err account_update(struct db *db, const struct account *a)
{
    static const char sql[] =
        "UPDATE account SET person = ?, branch = ?, role = ?, password = ?,"
        " disabled = ?, failures = ?, failed_ms = ?, row_sum = ? WHERE id = ?";
    const struct hash sum = account_row_checksum(a);
    return DB_CHANGE_ONE(db, sql, a->person, a->branch, a->role, a->password, a->is_disabled,
                         a->failures, a->failed_ms, BLOB(BYTES_OF(sum.b)), a->id);
}

static enum gz_err list_accounts(struct db *db, enum role excluded_role, account_visitor visit,
                                 void *ctx)
{
    enum gz_err e;
    DB_QUERY(q, db, "SELECT " COLUMNS " FROM account WHERE role <> ? ORDER BY name", excluded_role);
    while ((e = statement_row(&q)) == GZ_OK) {
        struct account a;
        TRY(read_account(&q, &a));
        TRY(visit(ctx, &a));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err account_list_staff(struct db *db, account_visitor visit, void *ctx)
{
    return list_accounts(db, ROLE_BORROWER, visit, ctx);
}

enum gz_err account_list_staff_and_customers(struct db *db, account_visitor visit, void *ctx)
{
    return list_accounts(db, ROLE_NOBODY, visit, ctx);
}
