from django.conf import settings
from django.contrib.auth.models import User
from django.db import transaction
from django.http import HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import path
from rest_framework.authtoken.views import obtain_auth_token
from rest_framework.decorators import api_view, permission_classes
from rest_framework.response import Response

from .models import Event, Order
from .tasks import charge


@api_view(["POST"])
@permission_classes([])
def sign_up(request):
    if not User.objects.filter(username=request.data["username"]).exists():
        User.objects.create_user(request.data["username"], password=request.data["password"])
    return Response({}, 201)


@api_view(["POST"])
def events(request):
    return Response({"id": Event.objects.create(name=request.data["name"]).id}, 201)


@api_view(["GET", "POST"])
def orders(request, id):
    if request.method == "GET":
        return Response(Order.objects.filter(event=id).order_by("seat").values("id", "seat", "state"))
    with transaction.atomic():
        # Bug "lock": a transaction alone does not keep two requests from reading the same count.
        event = (Event.objects.select_for_update() if "lock" in settings.FIXES else Event.objects).get(id=id)
        event.sold += 1
        event.save()
        order = Order.objects.create(event=event, seat=event.sold)
    return Response({"id": order.id, "seat": order.seat}, 201)


@api_view(["GET"])
def read_order(request, id):
    return Response(get_object_or_404(Order.objects.values("id", "seat", "state"), id=id))


@api_view(["POST"])
def pay(request, id):
    if not Order.objects.filter(id=id, state="reserved").update(state="paying"):
        return Response({}, 409)
    charge.delay(str(id))
    return Response({"id": id}, 202)


urlpatterns = [
    path("health", lambda request: HttpResponse("ok")),
    path("users", sign_up),
    path("login", obtain_auth_token),
    path("events", events),
    path("events/<uuid:id>/orders", orders),
    path("orders/<uuid:id>", read_order),
    path("orders/<uuid:id>/pay", pay),
]
