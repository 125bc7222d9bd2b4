/* SQL fragments that relate loans and matters. A matter is a group of records, and a loan normally
 * has one. Only loans in an upgraded database have further matters
 * (store/evidence/joined_matter.h). A loan's ID is that of its head matter, to which its suit and
 * list entries belong. Each macro takes an SQL expression, in which columns must be qualified by
 * their table. */
#pragma once

#define LOAN_OF(matter)                                                                            \
    "coalesce((SELECT lj.loan_id FROM joined_matter lj WHERE lj.matter_id = " matter "), " matter  \
    ")"
/* SQL for the IDs of all groups of records (matters) of a loan, for the right side of IN. */
#define MATTERS_OF(loan)                                                                           \
    "(SELECT " loan " UNION ALL SELECT lj.matter_id FROM joined_matter lj"                         \
    " WHERE lj.loan_id = " loan ")"
/* SQL for the number of evidence records of a loan. It grows with each new record, and when another
 * loan is merged into this one. */
#define LOAN_SIZE(loan)                                                                            \
    "(SELECT sum(lm.last_seq) FROM matter lm WHERE lm.id IN " MATTERS_OF(loan) ")"
/* SQL for the number of a loan's evidence records, not counting its tally records (loan.tally).
 * Those only mark the end of the loan's records, and affect no data derived from the loan. This SQL
 * works only in a bank's database. */
#define LOAN_REVISION(loan)                                                                        \
    "(SELECT sum(lm.last_seq - coalesce(lt.tallies, 0)) FROM matter lm"                            \
    " LEFT JOIN tally_plan lt ON lt.loan_id = lm.id WHERE lm.id IN " MATTERS_OF(loan) ")"
/* SQL for whether a group of records (matter) was merged into another loan, and so is not a loan of
 * its own. */
#define IS_JOINED(matter) "EXISTS (SELECT 1 FROM joined_matter lj WHERE lj.matter_id = " matter ")"
