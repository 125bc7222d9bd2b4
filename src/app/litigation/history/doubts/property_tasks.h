/* The tasks that a case's property gives to one of its loans: money, results and rulings that are
 * awaited, and stored entries that a person should check. */
#pragma once
#include "app/litigation/history/state/history.h"

enum gz_err property_tasks_add(struct loan_history *h);
