"""A ledger in Django's admin with simpleui: django_ledger.py FOLDER. It shows the loans of
FOLDER/ledger.json to a user who may only view them, and prints its port."""
# ruff: noqa: PLC0415 (Django's modules load only after its settings)
import json
import sys
from pathlib import Path

import django
from django.conf import settings

WORK = Path(sys.argv[1])
GIVEN = json.loads((WORK / "ledger.json").read_text("utf-8"))
(WORK / "credit").mkdir()
(WORK / "credit/apps.py").write_text(
    "from django.apps import AppConfig\n"
    "class Ledger(AppConfig):\n    name = 'credit'\n    verbose_name = '信贷业务'\n", "utf-8")
sys.path.append(str(WORK))
settings.configure(
    DEBUG=True, SECRET_KEY="for tests only", ROOT_URLCONF=__name__, LANGUAGE_CODE="zh-hans",
    STATIC_URL="/static/", LOGGING_CONFIG=None, DEFAULT_AUTO_FIELD="django.db.models.AutoField",
    DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": WORK / "ledger.db"}},
    PASSWORD_HASHERS=["django.contrib.auth.hashers.MD5PasswordHasher"],
    INSTALLED_APPS=["simpleui", "credit", *(f"django.contrib.{name}" for name in (
        "admin", "auth", "contenttypes", "sessions", "messages", "staticfiles"))],
    MIDDLEWARE=["django.contrib.sessions.middleware.SessionMiddleware",
                "django.middleware.csrf.CsrfViewMiddleware",
                "django.contrib.auth.middleware.AuthenticationMiddleware",
                "django.contrib.messages.middleware.MessageMiddleware"],
    TEMPLATES=[{"BACKEND": "django.template.backends.django.DjangoTemplates", "APP_DIRS": True,
                "OPTIONS": {"context_processors": [
                    "django.template.context_processors.request",
                    "django.contrib.auth.context_processors.auth",
                    "django.contrib.messages.context_processors.messages"]}}],
    # These would load from simpleui's own website.
    SIMPLEUI_ANALYSIS=False, SIMPLEUI_HOME_INFO=False, SIMPLEUI_STATIC_OFFLINE=True)
django.setup()
urlpatterns = []


def define_model(name, title, labels, **more):
    from django.db import models
    fields = {key: models.CharField(label, max_length=80) for key, label in labels.items()}
    meta = type("Meta", (), {"app_label": "credit", "verbose_name": title,
                             "verbose_name_plural": title})
    return type(name, (models.Model,), fields | more | {
        "Meta": meta, "__module__": __name__,
        "__str__": lambda row: getattr(row, next(iter(labels)))})


def build_ledger():
    from django.contrib import admin
    from django.db import connection, models
    loan_model = define_model("Loan", "贷款台账", GIVEN["labels"]["合同"],
                              paper=models.FileField("合同文本"))
    tables = {table: define_model(f"Table{at}", title, GIVEN["labels"][table],
                                  loan=models.ForeignKey(loan_model, models.CASCADE))
              for at, (table, title) in enumerate(GIVEN["tabs"].items())}
    with connection.schema_editor() as editor:
        for model in (loan_model, *tables.values()):
            editor.create_model(model)
    for number, loan in GIVEN["loans"].items():
        row = loan_model.objects.create(**loan["合同"], paper=f"{number}/借款合同.pdf")
        for table, model in tables.items():
            model.objects.bulk_create(model(loan=row, **one) for one in loan[table])
    admin.site.register(
        loan_model, list_display=["合同编号", "借款人", "合同金额", "起始日", "担保方式"],
        ordering=["id"],
        search_fields=["合同编号", "借款人", "证件号码"],
        inlines=[type("Rows", (admin.TabularInline,), {"model": model})
                 for model in tables.values()])
    return [loan_model, *tables.values()]


def add_viewer(ledger_models):
    from django.contrib.auth.models import Permission, User
    from django.contrib.contenttypes.models import ContentType
    user = User.objects.create_user(GIVEN["user"], password=GIVEN["password"], is_staff=True)
    for kind in ContentType.objects.get_for_models(*ledger_models).values():
        user.user_permissions.add(
            Permission.objects.create(content_type=kind, codename=f"view_{kind.model}"))


def send_file(_, number, name):
    from django.http import HttpResponse
    from django.utils.http import content_disposition_header
    return HttpResponse(bytes.fromhex(GIVEN["loans"][number]["文件"][name]), headers={
        "Content-Type": "application/pdf",
        "Content-Disposition": content_disposition_header(True, name)})


def main():
    from django.contrib import admin
    from django.contrib.staticfiles.handlers import StaticFilesHandler
    from django.core.management import call_command
    from django.core.servers.basehttp import ThreadedWSGIServer, WSGIRequestHandler
    from django.core.wsgi import get_wsgi_application
    from django.urls import path
    call_command("migrate", verbosity=0, skip_checks=True)
    add_viewer(build_ledger())
    urlpatterns.extend([path("admin/", admin.site.urls), path("<number>/<name>", send_file)])
    WSGIRequestHandler.log_message = lambda *_: None
    server = ThreadedWSGIServer(("127.0.0.1", 0), WSGIRequestHandler)
    server.set_app(StaticFilesHandler(get_wsgi_application()))
    print(server.server_port, flush=True)
    server.serve_forever()


main()
