#include "store/people/exit_customer.h"

#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

#define CUSTOMERS_WITH_NOTICES                                                                     \
    " FROM (SELECT DISTINCT person FROM person_loan WHERE person BETWEEN ?1 AND ?2) p"             \
    " LEFT JOIN exit_customer x ON x.person = p.person"

static void bind_person_or_everyone_filter(struct statement *q, const uint8_t *person)
{
    static const uint8_t first[PERSON_HASH_SIZE] = {0};
    static const uint8_t last[] =
        "\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff";
    DB_BIND(q, BLOB((struct bytes){person == NULL ? first : person, PERSON_HASH_SIZE}),
            BLOB((struct bytes){person == NULL ? last : person, PERSON_HASH_SIZE}));
}

enum gz_err count_customers_by_shutdown_notice_state(struct db *db, const uint8_t *person_hash,
                                                     struct shutdown_notice_counts *out)
{
    static const char sql[] =
        "SELECT count(*), count(x.sent_day), count(CASE WHEN x.told_day > 0 THEN 1 END),"
        " coalesce(max(x.told_day), 0),"
        " coalesce(min(CASE WHEN x.told_day = 0 THEN x.sent_day END), 0)" CUSTOMERS_WITH_NOTICES;
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_person_or_everyone_filter(&q, person_hash);
    TRY(statement_row(&q));
    const int64_t n = column_i64(&q, 0);
    *out = (struct shutdown_notice_counts){n, n - column_i64(&q, 1), n - column_i64(&q, 2),
                                           column_i64(&q, 3), column_i64(&q, 4)};
    return GZ_OK;
}

enum gz_err exit_customers_count_loans_without(struct db *db, int64_t *n)
{
    // clang-format off
    static const char sql[] =
        "SELECT count(*) FROM matter m WHERE length(m.wrapped_key) > 1 AND NOT " IS_JOINED("m.id")
        " AND NOT EXISTS (SELECT 1 FROM person_loan p WHERE p.matter_id = m.id)"
        " AND EXISTS (SELECT 1 FROM record r WHERE r.matter_id IN " MATTERS_OF("m.id")
        "  AND r.kind IN ('loan.contract', 'case.ledger'))";
    // clang-format on
    DB_FIRST_ROW(q, db, sql);
    *n = column_i64(&q, 0);
    return GZ_OK;
}

enum gz_err service_shutdown_notice_mark_sent(struct db *db, const uint8_t *person_hash,
                                              int64_t day)
{
    static const char sql[] =
        "INSERT INTO exit_customer (person, sent_day, told_day)"
        " SELECT p.person, ?3, 0" CUSTOMERS_WITH_NOTICES " WHERE x.person IS NULL";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_person_or_everyone_filter(&q, person_hash);
    bind_i64(&q, day);
    return statement_run(&q, NULL);
}

enum gz_err service_shutdown_notice_mark_delivered(struct db *db, const uint8_t *person_hash,
                                                   int64_t day, int64_t latest_sent_day)
{
    static const char sql[] = "UPDATE exit_customer SET told_day = ?3"
                              " WHERE person BETWEEN ?1 AND ?2 AND told_day = 0 AND sent_day <= ?4";

    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_person_or_everyone_filter(&q, person_hash);
    DB_BIND(&q, day, latest_sent_day);
    return statement_run(&q, NULL);
}

enum gz_err shutdown_notices_delete_all(struct db *db)
{
    return DB_RUN(db, "DELETE FROM exit_customer");
}

enum gz_err exit_customers_forget(struct db *db, int64_t matter_id)
{
    static const char sql[] =
        "DELETE FROM exit_customer WHERE person IN (SELECT p.person FROM person_loan p"
        " WHERE p.matter_id = ?1 AND NOT EXISTS (SELECT 1 FROM person_loan o"
        " WHERE o.person = p.person AND o.matter_id <> ?1))";
    return DB_RUN(db, sql, matter_id);
}
