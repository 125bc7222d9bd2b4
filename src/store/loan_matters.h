/* SQL fragments that treat a loan and the duplicates merged into it as one loan. Each of them has
 * its own row in the table `matter` (store/evidence/joined_matter.h). Only upgraded databases have
 * such duplicates. The suit and the list entries belong to the main loan's ID. A macro's argument
 * is an SQL expression, in which columns must be qualified by their table. */
#pragma once

#define LOAN_OF(matter)                                                                            \
    "coalesce((SELECT lj.loan_id FROM joined_matter lj WHERE lj.matter_id = " matter "), " matter  \
    ")"
/* An SQL subquery that gives the ID of a loan and the IDs of all duplicate loans merged into it.
 * Use it after IN. */
#define MATTERS_OF(loan)                                                                           \
    "(SELECT " loan " UNION ALL SELECT lj.matter_id FROM joined_matter lj"                         \
    " WHERE lj.loan_id = " loan ")"
/* SQL for the number of evidence records of a loan. It grows with each new record, and when another
 * loan is merged into this one. */
#define LOAN_SIZE(loan)                                                                            \
    "(SELECT sum(lm.last_seq) FROM matter lm WHERE lm.id IN " MATTERS_OF(loan) ")"
/* SQL for the number of a loan's records, not counting the tallies (kind
 * loan.tally), which carry no data. It works only in a bank's database. */
#define LOAN_REVISION(loan)                                                                        \
    "(SELECT sum(lm.last_seq - coalesce(lt.tallies, 0)) FROM matter lm"                            \
    " LEFT JOIN tally_plan lt ON lt.loan_id = lm.id WHERE lm.id IN " MATTERS_OF(loan) ")"
/* An SQL condition: the loan with this ID was a duplicate and has been merged into another loan. */
#define IS_JOINED(matter) "EXISTS (SELECT 1 FROM joined_matter lj WHERE lj.matter_id = " matter ")"
