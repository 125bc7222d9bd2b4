#include "app/litigation/import/case_revision.h"

#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/state/debt_stop.h"
#include "app/litigation/import/balance_row.h"
#include "app/litigation/import/case_list_revision.h"
#include "app/litigation/import/case_rules.h"
#include "app/litigation/import/import_sheet.h"
#include "app/litigation/import/sheet_answer.h"
#include "base/case_number.h"
#include "litigation/trial_court.h"

#define GIVEN(value)    x->given->values[value]
#define IN_FORCE(value) x->stored->in_force.values[value]

#define ENFORCEMENT_DAYS CASE_VALUE_RANGE(COL_APPLIED, COL_ENDED)
#define BALANCE_SUMS     CASE_VALUE_RANGE(COL_PRINCIPAL, COL_COSTS)
#define DEPENDS          "该行另有未导入的修改，此项也不导入"

/* The values that are compared. Those of one set are written together or not at all. */
static const case_value_set groups[] = {
    CASE_VALUE(COL_OFFICER),
    CASE_VALUE(COL_COURT),
    CASE_VALUE(COL_NUMBERS),
    CASE_VALUE(COL_FILED),
    CASE_VALUE(COL_ACCEPTED),
    CASE_VALUE(COL_DECIDED) | CASE_VALUE(COL_PAPER),
    CASE_VALUE(COL_APPEAL_DECIDED) | CASE_VALUE(COL_APPEAL_RESULT) | CASE_VALUE(CASE_APPEAL_NUMBER),
    CASE_VALUE(COL_EFFECTIVE),
    CASE_VALUE(COL_PAY_BY),
    CASE_VALUE(COL_APPLIED),
    CASE_VALUE(COL_ENFORCED) | CASE_VALUE(COL_ENFORCEMENT_NUMBERS),
    CASE_VALUE(COL_ENDED) | CASE_VALUE(COL_END),
    CASE_BALANCE_VALUES,
    CASE_VALUE(COL_CLAIMED),
    CASE_VALUE(COL_RECOVERED),
    CASE_VALUE(COL_RECOVERED_IN_YEAR),
    CASE_HEARING_VALUES,
    CASE_VALUE(COL_WRITTEN_OFF)};

struct value_comparison {
    struct imported_case *given;
    struct stored_case   *stored;
    struct import_item   *item;
    bool                  is_row_outdated;
    case_value_set        differing;
    const char           *conflicts[CASE_VALUES]; /* why a differing value is not written */
};

static void add_notice(const struct value_comparison *x, const char *sentence)
{
    POOL_APPEND(&x->item->pool, x->item->notices, &sentence);
}

/* The sheet's total of recoveries is of the same day as its balance, or else of the import. */
static const char *day_of_recovered_sum(const struct imported_case *given)
{
    if (imported_case_has(given, COL_BALANCE_DAY)) return given->values[COL_BALANCE_DAY];
    return pool_copy_string(given->pool, bytes_str(iso_date_text_of(given->today).text));
}

/* A day without a principal dates no balance (case_gap.h), but it does date that total. */
static const char *day_of_revised_sum(const struct value_comparison *x)
{
    const char *latest = day_of_recovered_sum(x->given);
    if (x->item->rows.n == 0) return latest;
    const char *stated = import_row_text(x->item->rows.all->row, COL_BALANCE_DAY);
    return stated[0] != 0 && strcmp(stated, latest) < 0 ? stated : latest;
}

struct case_revision case_revision_of_new(const struct imported_case *given)
{
    struct case_revision r = {.revised = *given, .recovered_until = day_of_recovered_sum(given)};
    CASE_VALUE_EACH(value, ~(case_value_set)0)
        if (imported_case_has(given, value)) r.changed |= CASE_VALUE(value);
    return r;
}

/* --- cells that speak of another time --------------------------------------------------------- */

/* Only the day of its balance tells how old a row is. */
static bool is_row_outdated(const struct value_comparison *x)
{
    const char *day = GIVEN(COL_BALANCE_DAY);
    return day[0] != 0 && strcmp(day, IN_FORCE(COL_BALANCE_DAY)) < 0 &&
           strcmp(day, x->stored->imported_balance_day) < 0;
}

/* A number from before the end cannot resume it. Nor can a first number, which only fills a gap. */
static bool is_number_of_resumption(const struct value_comparison *x, const char *number)
{
    const char *old = IN_FORCE(COL_ENFORCEMENT_NUMBERS), *ended_on = IN_FORCE(COL_ENDED);
    const struct case_number read = case_number_read(bytes_str(number));
    struct date              end;
    if (date_decode(bytes_str(ended_on), &end) == GZ_OK && read.year != end.year)
        return read.year > end.year;
    if (read.type == CASE_TYPE_RESUMPTION && case_number_type(old) != CASE_TYPE_RESUMPTION)
        return true;
    if (old[0] == 0) return false;
    POOL_EACH(listed, x->given->numbers)
        if (case_number_is_same(*listed, old)) return true;
    return GIVEN(COL_END)[0] != 0 && !imported_case_has_ended_enforcement(x->given);
}

/* An enforcement that has ended is resumed under a new number, or on a later day. Anything else
 * corrects it. */
static bool is_resumed_enforcement(const struct value_comparison *x)
{
    const char *number = GIVEN(COL_ENFORCEMENT_NUMBERS), *old = IN_FORCE(COL_ENFORCEMENT_NUMBERS),
               *ended_on = IN_FORCE(COL_ENDED);
    if (x->stored->steps[IMPORTED_ENFORCEMENT_END] == NULL || x->is_row_outdated) return false;
    if (number[0] != 0 && strcmp(number, old) == 0) return false;
    POOL_EACH(earlier, x->stored->earlier)
        if (case_number_is_same(*earlier, number)) return false;
    if (ended_on[0] != 0 &&
        (strcmp(GIVEN(COL_APPLIED), ended_on) > 0 || strcmp(GIVEN(COL_ENFORCED), ended_on) > 0))
        return true;
    return number[0] != 0 && is_number_of_resumption(x, number);
}

/* `earlier` has the row's cells that were about an earlier enforcement, and are blank by now. */
static bool is_result_of_earlier_enforcement(const struct value_comparison *x,
                                             case_value_set                 earlier)
{
    const bool is_end_earlier = (earlier & CASE_VALUE(COL_ENDED)) != 0;
    const bool names_present = GIVEN(COL_ENDED)[0] != 0 || GIVEN(COL_ENFORCEMENT_NUMBERS)[0] != 0;
    if (strcmp(GIVEN(COL_END), x->stored->earlier.end) == 0)
        return is_end_earlier || !names_present;
    if (names_present || GIVEN(COL_APPLIED)[0] != 0 || GIVEN(COL_ENFORCED)[0] != 0) return false;
    return is_end_earlier || (earlier != 0 && strcmp(GIVEN(COL_END), END_RUNNING) == 0);
}

/* A ledger often keeps the days of the first enforcement, and an old file has nothing else. */
static void forget_earlier_enforcements(struct value_comparison *x)
{
    const struct stored_case *s = x->stored;
    case_value_set            earlier = 0;
    if (s->earlier.end[0] == 0) return;
    CASE_VALUE_EACH(value, ENFORCEMENT_DAYS | CASE_VALUE(COL_ENFORCEMENT_NUMBERS)) {
        if (GIVEN(value)[0] == 0 || strcmp(GIVEN(value), IN_FORCE(value)) == 0) continue;
        bool is_earlier =
            value != COL_ENFORCEMENT_NUMBERS && strcmp(GIVEN(value), s->earlier.ended_on) < 0;
        POOL_EACH(old, s->earlier) is_earlier |= case_number_is_same(*old, GIVEN(value));
        if (!is_earlier) continue;
        earlier |= CASE_VALUE(value);
        GIVEN(value) = "";
    }
    const bool repeats_end = is_result_of_earlier_enforcement(x, earlier);
    if (repeats_end) GIVEN(COL_END) = "";
    if (earlier != 0 || repeats_end)
        add_notice(x, "本案已恢复执行：属于此前执行的日期、案号和结果不导入。");
}

static void compare_enforcements(struct value_comparison *x)
{
    if (is_resumed_enforcement(x)) {
        stored_case_end_enforcement(x->stored);
        add_notice(x, "作为恢复执行登记，此前的执行记录保留。");
    }
    forget_earlier_enforcements(x);
    if (strcmp(GIVEN(COL_END), END_RUNNING) == 0 && strcmp(IN_FORCE(COL_END), END_AGREED) == 0)
        GIVEN(COL_END) = "";
}

/* A hearing that is over stays beside the next one, and replaces no later one. */
static void compare_hearings(struct value_comparison *x)
{
    const struct iso_date_text today = iso_date_text_of(x->given->today);
    const char                *given = GIVEN(COL_HEARING), *stored = IN_FORCE(COL_HEARING);
    if (given[0] == 0 || stored[0] == 0) return;
    if (strcmp(given, stored) > 0 && strcmp(stored, today.text) < 0)
        stored_case_end_hearing(x->stored);
    if (strcmp(given, stored) < 0 && strcmp(given, today.text) < 0)
        GIVEN(COL_HEARING) = GIVEN(COL_HEARING_HOUR) = "";
}

/* The sum begins anew with each year. */
static void compare_years_of_recovered_sums(struct value_comparison *x, const char *day)
{
    const char *until = x->stored->in_year_until;
    if (strcmp(day, until) < 0) GIVEN(COL_RECOVERED_IN_YEAR) = "";
    else if (strncmp(day, until, strlen("2026")) != 0) IN_FORCE(COL_RECOVERED_IN_YEAR) = "";
}

static bool is_later_balance(const struct value_comparison *x)
{
    return strcmp(GIVEN(COL_BALANCE_DAY), IN_FORCE(COL_BALANCE_DAY)) > 0;
}

static bool contradicts_terms_of_staff(const struct value_comparison *x)
{
    CASE_VALUE_EACH(term, CASE_VALUE_RANGE(COL_RATE, COL_DELAY))
        if (import_comparison_of(GIVEN(term), stored_case_value(x->stored, term)) ==
            VALUE_IN_CONFLICT)
            return true;
    return false;
}

/* A later row cannot replace a balance of staff's whose terms it lacks or contradicts. It may still
 * show money that nobody has entered. */
static void choose_last_balance(const struct value_comparison *x)
{
    struct stored_case           *s = x->stored;
    const struct suit_in_history *suit =
        loan_history_suit_by_reference(s->history, s->row.reference);
    if (s->setters[COL_BALANCE_DAY] != SET_BY_STAFF || !is_later_balance(x)) return;
    if (suit->part == NULL) return; /* There is no sum to stop. */
    if (s->only_compares_ledger || s->is_balance_special || contradicts_terms_of_staff(x))
        stored_case_turn_to_ledger(s);
}

static void forget_earlier_sums(struct value_comparison *x, const char *recovered_until)
{
    const struct stored_case *s = x->stored;
    const char               *day = GIVEN(COL_BALANCE_DAY);
    const bool is_earlier = day[0] != 0 && strcmp(day, IN_FORCE(COL_BALANCE_DAY)) < 0;
    const bool is_lower_without_balance =
        day[0] == 0 && import_comparison_is_higher(IN_FORCE(COL_RECOVERED), GIVEN(COL_RECOVERED));
    const char *until =
        import_comparison_field(&s->facts, s->totals, "recovered_until", x->given->pool).text;
    if ((is_earlier || is_lower_without_balance) && strcmp(recovered_until, until) < 0)
        GIVEN(COL_RECOVERED) = "";
    if (!is_earlier) return;
    CASE_VALUE_EACH(value, CASE_BALANCE_VALUES) GIVEN(value) = "";
    add_notice(x, "表中的余额比系统中的旧，不导入：基准日有误的，请在该案撤销余额后重新导入。");
}

/* --- conflicts -------------------------------------------------------------------------------- */

static void withhold_change(struct value_comparison *x, case_value_set values, const char *why)
{
    CASE_VALUE_EACH(value, values & x->differing)
        if (x->conflicts[value] == NULL) x->conflicts[value] = why;
}

static case_value_set accepted_values(const struct value_comparison *x)
{
    case_value_set accepted = 0;
    CASE_VALUE_EACH(value, x->differing)
        if (x->conflicts[value] == NULL) accepted |= CASE_VALUE(value);
    return accepted;
}

/* The day and the sums of a later balance overwrite nothing. Its rates would. */
static void compare_value(struct value_comparison *x, size_t value)
{
    struct import_value in_force = stored_case_value(x->stored, value);
    if (is_later_balance(x) && value >= COL_BALANCE_DAY && value <= COL_COSTS)
        in_force.setter = SET_BY_NOBODY;
    const enum import_difference difference = import_comparison_of(GIVEN(value), in_force);
    if (difference != VALUE_EQUAL) x->differing |= CASE_VALUE(value);
    if (difference == VALUE_IN_CONFLICT)
        x->conflicts[value] = import_comparison_conflict(in_force.setter);
    if (difference == VALUE_CHANGED && x->is_row_outdated) x->conflicts[value] = ROW_IS_OUTDATED;
}

/* Returns why no row may give this case a balance, or NULL. */
static const char *why_balance_needs_staff(const struct value_comparison *x)
{
    const struct stored_case *s = x->stored;
    const char               *day = GIVEN(COL_BALANCE_DAY);
    if (s->has_pending_balance) return "本案有余额核定待复核：请在复核后再次导入";
    if (s->is_balance_special) return "本案的余额不能由表格更新：请在该案页面核定余额";
    if (day[0] != 0 && strcmp(day, s->revoked_balance_day) == 0)
        return "该日的余额已由本行人员撤销，不再导入：请在该案页面核定余额";
    const struct suit_in_history *suit =
        loan_history_suit_by_reference(s->history, s->row.reference);
    if (!is_later_balance(x) && debt_stop_has_cause(suit, STOP_DEDUCTION_UNSTATED) &&
        suit->judged.balance != NULL &&
        !confirmed_balance_is_from_sheet(suit->judged.balance->entry))
        return "系统中补登过该基准日之前的回款：请在该案页面重新核定余额";
    return NULL;
}

/* Such a conflict holds back nothing else, so that the month's balance still enters. */
static void forget_remembered_answers(struct value_comparison *x)
{
    for (size_t column = 0; x->item->rows.n > 0 && column < CASE_COLUMNS; column++) {
        if (!sheet_answer_only_fills_gap(x->item->rows.all->sheet, column)) continue;
        if (import_comparison_of(GIVEN(column), stored_case_value(x->stored, column)) !=
            VALUE_CHANGED)
            continue;
        case_list_revision_note(x->item, column, NULL,
                                (struct import_change){.before = IN_FORCE(column),
                                                       GIVEN(column),
                                                       SHEET_ANSWER_KEPT_OUT});
        GIVEN(column) = "";
    }
}

static void find_conflicts(struct value_comparison *x)
{
    for (size_t i = 0; i < COUNT_OF(groups); i++)
        CASE_VALUE_EACH(value, groups[i]) compare_value(x, value);
    const char *why = why_balance_needs_staff(x);
    if (why != NULL) withhold_change(x, CASE_BALANCE_VALUES, why);
    if (!suit_reference_is_imported(x->stored->row.reference))
        withhold_change(x, x->differing, CASE_IS_NOT_IMPORTED);
    for (size_t i = 0; i < COUNT_OF(groups); i++)
        if ((accepted_values(x) & groups[i]) != (x->differing & groups[i]))
            withhold_change(x, groups[i], DEPENDS);
}

/* --- the case after the changes --------------------------------------------------------------- */

static struct imported_case apply_values(const struct value_comparison *x, case_value_set changed)
{
    struct imported_case c = imported_case_empty(x->given->pool, x->given->today);
    memcpy(c.values, x->stored->in_force.values, sizeof c.values);
    if (changed & CASE_VALUE(COL_BALANCE_DAY)) changed |= BALANCE_SUMS;
    if (changed & CASE_VALUE(COL_HEARING)) changed |= CASE_HEARING_VALUES;
    CASE_VALUE_EACH(value, changed) c.values[value] = GIVEN(value);
    if (!imported_case_has_ended_enforcement(&c) && !(changed & CASE_VALUE(COL_ENDED)))
        c.values[COL_ENDED] = "";
    return c;
}

/* A later balance states every sum anew. A sum that it left blank could be neither carried on nor
 * taken for zero. Only delay interest is counted on (confirmed_balance.h), and complete interest
 * includes the penalty interest. */
static void check_new_balance(const struct value_comparison *x, struct imported_case *c)
{
    case_value_set needed =
        is_later_balance(x) ? BALANCE_SUMS & ~CASE_VALUE(COL_DELAY_INTEREST) : 0;
    if (x->item->rows.n > 0 && balance_row_has_complete_interest(x->item->rows.all[0]))
        needed &= ~CASE_VALUE(COL_PENALTY);
    if (GIVEN(COL_BALANCE_DAY)[0] == 0)
        imported_case_fault(c, COL_BALANCE_DAY, "未填写：修改余额或利率的，请写明基准日");
    CASE_VALUE_EACH(sum, needed)
        if (GIVEN(sum)[0] == 0 && imported_case_is_above_zero(&x->stored->in_force, sum))
            imported_case_fault(c, sum,
                                "未填写：此前的余额有此项，请填写新基准日的金额，没有的填 0");
}

/* Returns the case with the faults that these changes bring. Staff's own entries need not keep the
 * rules of a sheet, and a decision may come after the balance. */
static struct imported_case check_changes(const struct value_comparison *x, case_value_set changed)
{
    struct imported_case before = apply_values(x, 0), after = apply_values(x, changed);
    size_t               kept_n = 0;
    if (changed == 0) return after;
    case_rules_check_values(&before);
    if (changed & CASE_BALANCE_VALUES) check_new_balance(x, &after);
    else after.wrong |= CASE_VALUE(COL_BALANCE_DAY);
    case_rules_check_values(&after);
    POOL_EACH(fault, after.faults) {
        bool is_old = false;
        POOL_EACH(old, before.faults)
            is_old |= old->column == fault->column && strcmp(old->cause, fault->cause) == 0;
        if (fault->column == COL_BALANCE_DAY || (changed & CASE_VALUE(fault->column)) || !is_old)
            after.faults.all[kept_n++] = *fault;
    }
    after.faults.n = kept_n;
    return after;
}

/* The row fits together, but not without its conflicts. So a change depends on one of them. */
static void withhold_dependent_changes(struct value_comparison *x)
{
    const case_value_set accepted = accepted_values(x);
    if (accepted == x->differing || check_changes(x, accepted).faults.n == 0 ||
        check_changes(x, x->differing).faults.n > 0)
        return;
    case_value_set dependent = accepted & CASE_VALUE_RANGE(COL_NUMBERS, COL_DELAY);
    dependent |= CASE_VALUE(CASE_APPEAL_NUMBER);
    for (size_t i = 0; i < COUNT_OF(groups); i++)
        if ((dependent & groups[i]) &&
            check_changes(x, accepted & ~(dependent & ~groups[i])).faults.n == 0)
            dependent &= ~groups[i];
    withhold_change(x, dependent, DEPENDS);
}

static void list_differences(const struct value_comparison *x)
{
    CASE_VALUE_EACH(value, x->differing)
        case_list_revision_note(
            x->item, value, NULL,
            (struct import_change){.before = IN_FORCE(value), GIVEN(value), x->conflicts[value]});
}

/* An unchanged total says that nothing has come in, which a blank one does not. */
static case_value_set find_restated_totals(const struct value_comparison *x,
                                           const struct case_revision    *r)
{
    const struct stored_case *s = x->stored;
    const size_t total = GIVEN(COL_RECOVERED)[0] != 0 ? COL_RECOVERED : COL_RECOVERED_IN_YEAR;
    if (!(r->changed & CASE_VALUE(COL_BALANCE_DAY)) || GIVEN(total)[0] == 0) return 0;
    if (x->differing & CASE_VALUE(total)) return 0;
    const char *until =
        total == COL_RECOVERED
            ? import_comparison_field(&s->facts, s->totals, "recovered_until", x->given->pool).text
            : s->in_year_until;
    return strcmp(r->recovered_until, until) > 0 ? CASE_VALUE(total) : 0;
}

/* The balance's verdict decides whether they are. */
static size_t count_routine_changes(const struct value_comparison *x, case_value_set changed)
{
    const case_value_set routine = CASE_VALUE_RANGE(COL_BALANCE_DAY, COL_COSTS) |
                                   CASE_VALUE(COL_RECOVERED) | CASE_VALUE(COL_RECOVERED_IN_YEAR);
    return is_later_balance(x) ? (size_t)__builtin_popcountg(changed & routine) : 0;
}

static void warn_of_void_balance(const struct value_comparison *x, const struct case_revision *r)
{
    const case_value_set decisions = CASE_VALUE(COL_DECIDED) | CASE_VALUE(COL_APPEAL_DECIDED);
    const char          *day = r->revised.values[COL_BALANCE_DAY];
    bool                 is_void = false;
    CASE_VALUE_EACH(decided, r->changed & decisions)
        is_void |= day[0] != 0 && strcmp(day, r->revised.values[decided]) < 0;
    if (is_void && !imported_case_is_dropped(&r->revised))
        add_notice(x, "裁判晚于余额基准日，原余额不再适用：请填写裁判之后的余额。");
}

static void warn_of_compared_balance(const struct value_comparison *x,
                                     const struct case_revision    *r)
{
    if (x->stored->only_compares_ledger && (r->changed & CASE_BALANCE_VALUES))
        add_notice(x, "欠款按判项或本行人员核定的余额计算，表中的余额和利率只用于核对。");
}

static void warn_of_other_court(const struct value_comparison *x, const struct case_revision *r)
{
    if (!(r->changed & CASE_VALUE(COL_COURT)) &&
        trial_court_numbers_differ(r->revised.values[COL_NUMBERS], IN_FORCE(COL_NUMBERS)))
        add_notice(x, "新案号的法院代字与原案号的不同：案件已移送的，请同时修改“法院”。");
}

static void warn_of_revoked_end(const struct value_comparison *x, const struct case_revision *r)
{
    if (imported_case_has_ended_enforcement(&x->stored->in_force) &&
        !imported_case_has_ended_enforcement(&r->revised))
        add_notice(
            x, "原“执行结束”的登记将撤销，不再提醒申请执行时效：恢复执行的，请填写新的执行案号。");
}

struct case_revision case_revision_of_stored(struct imported_case *given, struct stored_case *s,
                                             struct import_item *item)
{
    struct value_comparison x = {given, s, .item = item};
    if (suit_reference_is_imported(s->row.reference)) choose_last_balance(&x);
    x.is_row_outdated = is_row_outdated(&x);
    if (suit_reference_is_imported(s->row.reference)) compare_enforcements(&x);
    struct case_revision r = {s, .recovered_until = day_of_revised_sum(&x),
                              .is_row_outdated = x.is_row_outdated};
    compare_hearings(&x);
    compare_years_of_recovered_sums(&x, r.recovered_until);
    forget_earlier_sums(&x, r.recovered_until);
    forget_remembered_answers(&x);
    find_conflicts(&x);
    withhold_dependent_changes(&x);
    list_differences(&x);
    r.changed = accepted_values(&x);
    r.restated = find_restated_totals(&x, &r);
    item->routine_changes_n += count_routine_changes(&x, r.changed);
    r.revised = check_changes(&x, r.changed);
    POOL_EACH(fault, r.revised.faults)
        imported_case_fault(given, fault->column, "%s", fault->cause);
    r.revised.values[COL_CONTRACT] = given->values[COL_CONTRACT];
    warn_of_void_balance(&x, &r);
    warn_of_compared_balance(&x, &r);
    warn_of_other_court(&x, &r);
    warn_of_revoked_end(&x, &r);
    case_list_revision_compare_parties(given, &r, item);
    case_list_revision_compare_freezes(given, &r, item);
    return r;
}
