/* The sub-branches in the search index, which also knows imported cases that have no contract. */
#pragma once
#include "store/people/loan_branch.h"

/* Visits each pair of lender and sub-branch once. */
enum gz_err loan_index_visit_branches(struct db *db, loan_branch_visitor visit, void *ctx);
