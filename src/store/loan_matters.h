/* A loan and its matters, as pieces of SQL. A loan's id is that of its head matter, on which its
 * suit and its rows of lists hang. It has further ones only where an earlier version has made one
 * for each source or typing (store/evidence/joined_matter.h). Each takes an expression; a column
 * needs the name of its table. */
#pragma once

#define LOAN_OF(matter)                                                                            \
    "coalesce((SELECT lj.loan_id FROM joined_matter lj WHERE lj.matter_id = " matter "), " matter  \
    ")"
/* For the right side of IN. */
#define MATTERS_OF(loan)                                                                           \
    "(SELECT " loan " UNION ALL SELECT lj.matter_id FROM joined_matter lj"                         \
    " WHERE lj.loan_id = " loan ")"
/* How many records it has: this grows with each new one, and where a matter is joined to it. */
#define LOAN_SIZE(loan)                                                                            \
    "(SELECT sum(lm.last_seq) FROM matter lm WHERE lm.id IN " MATTERS_OF(loan) ")"
/* Is it a further matter, and so no loan by itself? */
#define IS_JOINED(matter) "EXISTS (SELECT 1 FROM joined_matter lj WHERE lj.matter_id = " matter ")"
