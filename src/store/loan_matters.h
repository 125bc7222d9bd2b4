/* SQL fragments for loans whose records are split into several groups. The table `matter` has one
 * row per group. A loan normally has one group, and more only in an upgraded database
 * (store/evidence/joined_matter.h). A loan's ID is the ID of its main group. Each macro takes an
 * SQL expression, in which columns must be qualified by their table. */
#pragma once

#define LOAN_OF(matter)                                                                            \
    "coalesce((SELECT lj.loan_id FROM joined_matter lj WHERE lj.matter_id = " matter "), " matter  \
    ")"
/* An SQL subquery for use after IN. A loan's records may be split into several groups (rows of the
 * table `matter`), and this gives the IDs of all of them. */
#define MATTERS_OF(loan)                                                                           \
    "(SELECT " loan " UNION ALL SELECT lj.matter_id FROM joined_matter lj"                         \
    " WHERE lj.loan_id = " loan ")"
/* SQL for the number of evidence records of a loan. It grows with each new record, and when another
 * loan is merged into this one. */
#define LOAN_SIZE(loan)                                                                            \
    "(SELECT sum(lm.last_seq) FROM matter lm WHERE lm.id IN " MATTERS_OF(loan) ")"
/* SQL for the number of a loan's records that carry data. It does not count records of the kind
 * loan.tally, which only declare that the loan has no further records so far. This SQL works only
 * in a bank's database. */
#define LOAN_REVISION(loan)                                                                        \
    "(SELECT sum(lm.last_seq - coalesce(lt.tallies, 0)) FROM matter lm"                            \
    " LEFT JOIN tally_plan lt ON lt.loan_id = lm.id WHERE lm.id IN " MATTERS_OF(loan) ")"
/* SQL for whether the records with this ID were merged into another loan, and so no longer form a
 * loan of their own. */
#define IS_JOINED(matter) "EXISTS (SELECT 1 FROM joined_matter lj WHERE lj.matter_id = " matter ")"
